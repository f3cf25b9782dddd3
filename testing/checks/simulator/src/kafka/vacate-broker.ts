import { idForOutside } from '@streambus/metadata';
import { manageBrokers } from 'streambus/internal';
import type { KafkaClient } from './kafka-client.ts';

/** What `streambus cluster add ID` does; it is refused as long as the broker is not known to be down. */
export async function vacateBroker(client: KafkaClient, brokerId: number): Promise<void> {
  for (;;) {
    const request = { action: 'vacate', brokerId: idForOutside(brokerId) };
    const response = await client.attempt(() => client.call(client.anyBroker(), manageBrokers, 0, request));
    if (response?.errorCode === 0) return;
    await client.backOff();
  }
}
