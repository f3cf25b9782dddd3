export const systems = ['streambus', 'kafka', 'nats'] as const;
export type System = (typeof systems)[number];

export const brokerIds: readonly number[] = [1, 2, 3];
/** The machine of all clients. */
export const clientsId = 4;
export const ports = { clients: 9092, peers: 9093, monitoring: 8222 } as const;

/** Each client sends one record at every multiple of this time. The programs in `peers/` have the same two numbers. */
export const tickMs = 20;
export const partitions = 6;
export const partitionIndexes: readonly number[] = Array.from({ length: partitions }, (_, index) => index);
