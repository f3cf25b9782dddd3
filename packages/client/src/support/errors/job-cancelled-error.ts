import { StreamBusError } from '@streambus/runtime';

/** The reason of a handler's `signal` after `cancel` with `abort`. */
export class JobCancelledError extends StreamBusError<'JOB_CANCELLED'> {
  static override readonly classId: string = '@streambus/client/JobCancelledError';
  override readonly name = 'JobCancelledError';

  constructor(message = 'the job was cancelled') {
    super('JOB_CANCELLED', message, { outcome: 'rejected', retriable: false });
  }
}
