import { errorByCode } from '@streambus/kafka';

/** The name of an error of Kafka's protocol, or its number if a later version has added it. */
export function errorNameOf(code: number): string {
  return errorByCode(code)?.name ?? `error ${code}`;
}
