import { checkString, invalid } from '../arguments/check.ts';
import { copyRunConfig } from '../arguments/copy-options.ts';
import { consumerEvents } from '../events/event-names.ts';
import type { Consumer } from '../types/consumer.ts';
import { checkOffset, checkPlace } from './check-arguments.ts';
import { type ConsumerDependencies, ConsumerLifecycle, consumerSettings } from './consumer-lifecycle.ts';
import { emitFetchEvent } from './fetch-events.ts';

export function createConsumer(dependencies: ConsumerDependencies): Consumer {
  const { session, emitter, logger, config } = dependencies;
  const { groupId, heartbeatInterval, sessionTimeout } = consumerSettings(config);
  checkString(groupId, 'groupId');
  if (heartbeatInterval >= sessionTimeout)
    throw invalid('heartbeatInterval', heartbeatInterval, `less than sessionTimeout (${sessionTimeout})`);
  session.onRequest = (apiName, id, duration) => {
    if (apiName === 'Fetch') emitFetchEvent(emitter, id ?? -1, duration);
  };
  const lifecycle = new ConsumerLifecycle(dependencies);
  return {
    connect: () => lifecycle.connect(),
    disconnect: () => lifecycle.disconnect(),
    subscribe: (subscription) => lifecycle.subscribe(subscription),
    stop: () => lifecycle.stop(),
    run: async (run = {}) => lifecycle.run(copyRunConfig(run)),
    commitOffsets: (offsets = []) => lifecycle.commitOffsets(offsets),
    seek: (place) => {
      checkPlace(place);
      checkOffset(place.offset, true);
      lifecycle.seek(place);
    },
    describeGroup: () => lifecycle.describeGroup(),
    pause: (selections = []) => lifecycle.changePauses(selections, 'pause'),
    paused: () => lifecycle.paused(),
    resume: (selections = []) => lifecycle.changePauses(selections, 'resume'),
    on: (name: string, listener: (event: never) => void) => emitter.on(name, listener as () => void),
    events: consumerEvents,
    logger: () => logger,
  };
}
