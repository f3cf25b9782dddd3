import { bytesCodec, createMessenger, defineRequest } from '@streambus/transport';
import { type Contender, host, respondingEndpoint } from './endpoint.ts';
import { createBenchTransport, diallingId, listeningId, nowhere } from './streambus-contender.ts';

const echo = defineRequest({ name: 'echo', request: bytesCodec, response: bytesCodec });

/** One request of the messenger per round trip, with its defaults, which include a timeout for each call. */
export const messengerContender: Contender = {
  async listen(_handlers, credentials) {
    const peers = [{ id: diallingId, address: nowhere }];
    const options = { nodeId: listeningId, listen: { host, port: 0 }, peers, channels: [echo] };
    const transport = createBenchTransport(options, credentials);
    createMessenger(transport, [echo]).handle(echo, (_from, request) => request);
    await transport.start();
    if (transport.address === undefined) throw new Error('the transport does not listen');
    return { port: transport.address.port, connected: Promise.resolve(respondingEndpoint) };
  },

  async connect(port, handlers, credentials) {
    const peers = [{ id: listeningId, address: { host, port } }];
    const transport = createBenchTransport({ nodeId: diallingId, peers, channels: [echo] }, credentials);
    const messenger = createMessenger(transport, [echo]);
    await transport.start();
    await messenger.request(listeningId, echo, new Uint8Array());
    return {
      send(message) {
        void messenger.request(listeningId, echo, message).then(handlers.onMessage);
        return true;
      },
    };
  },
};
