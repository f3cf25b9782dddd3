import {
  Client,
  type ClientDuplexStream,
  credentials,
  type deserialize,
  Metadata,
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServiceDefinition,
  type sendUnaryData,
  type serialize,
} from '@grpc/grpc-js';
import {
  type Contender,
  type Endpoint,
  type EndpointHandlers,
  host,
  maxQueuedBytes,
  respondingEndpoint,
} from './endpoint.ts';

const asBuffer: serialize<Uint8Array> = (message) => message as Buffer;
const asMessage: deserialize<Uint8Array> = (bytes) => bytes;

const path = '/streambus.bench.Messages/Exchange';

const unaryPath = '/streambus.bench.Messages/Echo';

const serializers = {
  requestSerialize: asBuffer,
  requestDeserialize: asMessage,
  responseSerialize: asBuffer,
  responseDeserialize: asMessage,
};

const unaryService: ServiceDefinition = {
  echo: { path: unaryPath, requestStream: false, responseStream: false, ...serializers },
};

const service: ServiceDefinition = {
  exchange: { path, requestStream: true, responseStream: true, ...serializers },
};

const settings = {
  // With the 64 KiB that HTTP/2 begins with, a receiver of large messages is waited for most of the time.
  'grpc-node.flow_control_window': maxQueuedBytes,
  // These features cost gRPC time, and the transport does not have them.
  'grpc.enable_channelz': 0,
  'grpc.enable_retries': 0,
};

/** One call of gRPC whose both sides stream, with messages that are bytes already. In plain text only. */
export const grpcContender: Contender = {
  async listen(handlers) {
    const connected = Promise.withResolvers<Endpoint>();
    const server = new Server(settings);
    server.addService(service, {
      exchange: (call: ServerDuplexStream<Uint8Array, Uint8Array>) => {
        // Otherwise the client hears of its call with the first message only.
        call.sendMetadata(new Metadata());
        connected.resolve(streamEndpoint(call, handlers));
      },
    });
    return { port: await bind(server), connected: connected.promise };
  },

  connect(port, handlers) {
    return new Promise((resolve, reject) => {
      const client = new Client(`${host}:${port}`, credentials.createInsecure(), settings);
      const call = client.makeBidiStreamRequest(path, asBuffer, asMessage);
      call.once('metadata', () => resolve(streamEndpoint(call, handlers)));
      call.once('error', reject);
    });
  },
};

/** One unary call per round trip, without a deadline. In plain text only. */
export const grpcUnaryContender: Contender = {
  async listen() {
    const server = new Server(settings);
    server.addService(unaryService, {
      echo: (call: ServerUnaryCall<Uint8Array, Uint8Array>, respond: sendUnaryData<Uint8Array>) =>
        respond(null, call.request),
    });
    return { port: await bind(server), connected: Promise.resolve(respondingEndpoint) };
  },

  async connect(port, handlers) {
    const client = new Client(`${host}:${port}`, credentials.createInsecure(), settings);
    return {
      send(message) {
        client.makeUnaryRequest(unaryPath, asBuffer, asMessage, message, (error, response) => {
          if (response === undefined) throw error;
          handlers.onMessage(response);
        });
        return true;
      },
    };
  },
};

function bind(server: Server): Promise<number> {
  return new Promise<number>((resolve, reject) => {
    server.bindAsync(`${host}:0`, ServerCredentials.createInsecure(), (error, bound) => {
      if (error === null) resolve(bound);
      else reject(error);
    });
  });
}

type Call = ClientDuplexStream<Uint8Array, Uint8Array> | ServerDuplexStream<Uint8Array, Uint8Array>;

function streamEndpoint(call: Call, handlers: EndpointHandlers): Endpoint {
  let isFull = false;
  call.on('data', handlers.onMessage);
  call.on('drain', () => {
    isFull = false;
    handlers.onRoom();
  });
  return {
    send(message) {
      if (isFull) return false;
      isFull = !call.write(message);
      return true;
    },
  };
}
