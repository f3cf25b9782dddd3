import { linkTo } from '../shell/router.ts';

/** Marks the topic or group of a job queue, and links to the queue. */
export function QueueBadge({ queue }: { readonly queue: string }) {
  return (
    <a class="badge" href={linkTo(['queues', queue])} aria-label={`Open the queue ${queue}`}>
      queue
    </a>
  );
}
