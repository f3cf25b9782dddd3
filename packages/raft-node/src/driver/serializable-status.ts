import type { RaftNodeStatus } from '../api/status.ts';

/**
 * `JSON.stringify` would turn the map `progress` into `{}` and drop the message of `failure`. The methods that prevent
 * this are not enumerable, so that comparisons do not see them.
 */
export function serializable(status: RaftNodeStatus): RaftNodeStatus {
  Object.defineProperty(status.progress, 'toJSON', { value: mapToJson });
  return status.failure === undefined ? status : Object.defineProperty(status, 'toJSON', { value: statusToJson });
}

function mapToJson(this: RaftNodeStatus['progress']): unknown {
  return Object.fromEntries(this);
}

function statusToJson(this: RaftNodeStatus): unknown {
  return { ...this, failure: { ...this.failure, message: this.failure?.message } };
}
