import { KafkaError } from '../src/errors/kafka-error.ts';

/** The code of the KafkaError that `run` throws. */
export function codeOf(run: () => unknown): string {
  try {
    run();
    return 'nothing thrown';
  } catch (error) {
    return error instanceof KafkaError ? error.code : String(error);
  }
}
