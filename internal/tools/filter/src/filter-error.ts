import { StreamBusError } from '@streambus/runtime';

/** A filter expression is wrong. The message says where. */
export class FilterError extends StreamBusError<'INVALID_FILTER'> {
  static override readonly classId: string = '@streambus/filter/FilterError';
  override readonly name = 'FilterError';

  constructor(message: string) {
    super('INVALID_FILTER', message);
  }
}
