/** A client as its users use it, with its default settings. */
export interface DrivenClient {
  /**
   * Resolves when the client says that the records are written.
   *
   * @param partition - default: chosen by the client
   */
  send(values: readonly Buffer[], partition?: number): Promise<unknown>;
  /** Reads from the beginning, as the member of a new group. @returns a function that stops reading */
  read(onValue: (value: Buffer) => void, onError: (error: unknown) => void): Promise<() => unknown>;
}

/**
 * Makes a client for a topic. Each module beside this one exports such a function as `open`.
 *
 * @param isTuned - replaces the defaults that are known to limit its throughput
 */
export type OpenClient = (bootstrap: readonly string[], topic: string, isTuned?: boolean) => Promise<DrivenClient>;

/** The modules. */
export const javaScriptClients = ['streambus', 'kafkajs', 'platformatic'] as const;

/** What tables call them. */
export const clientNames = {
  streambus: '@streambus/client',
  kafkajs: 'kafkajs',
  platformatic: '@platformatic/kafka',
} as const;

/** @param name - one of {@link javaScriptClients} */
export async function openClient(name: string, ...parameters: Parameters<OpenClient>): Promise<DrivenClient> {
  const { open }: { readonly open: OpenClient } = await import(`./${name}.ts`);
  return await open(...parameters);
}
