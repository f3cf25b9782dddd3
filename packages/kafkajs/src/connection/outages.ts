import { upgradeNotice } from '@streambus/runtime';

/** Call it when an outage fails a client that has worked. */
export function warnOfOutage(clientId: string, waitOutOutages: boolean | undefined): void {
  if (waitOutOutages === undefined)
    upgradeNotice(
      `during an outage, connect() of the client ${clientId} rejects and its consumers emit CRASH, as in kafkajs; set waitOutOutages of Kafka to true to keep them waiting, or to false to omit this warning`,
      'SB_KAFKAJS_OUTAGE',
    );
}
