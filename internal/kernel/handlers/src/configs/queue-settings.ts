import { isInternalTopic, queueSettings, schemasTopicName } from '@streambus/kafka';
import {
  applyCommand,
  type CommandOf,
  type ConfigValues,
  isQueue,
  type MetadataState,
  type MetadataStore,
  metadataLevel,
  queuesFromLevel,
  type Topic,
} from '@streambus/metadata';
import { invalidConfig } from './config-resource.ts';

/** Validates a change of a topic's settings: {@link requireQueueSettings}. @returns the topic, if it becomes a queue */
export async function requireQueueChange(
  store: Pick<MetadataStore, 'read'>,
  command: CommandOf<'configureTopic'>,
): Promise<Topic | undefined> {
  // This broker may not know yet that the topic is a queue.
  const mayEndQueue = command.replace === true || command.changes.some(({ key }) => key === queueSettings.enable);
  const state = await store.read({ barrier: mayEndQueue });
  const topic = state.topics.get(command.name);
  if (topic === undefined) return undefined;
  const before = topic.configs;
  const after = applyCommand(state, command).state.topics.get(command.name)?.configs;
  if (after === undefined) return undefined;
  // An ordinary share group would run finished and delayed jobs, and retention would remove unfinished ones.
  if (isQueue(before) && !isQueue(after))
    throw invalidConfig(
      `${command.name} is a queue, so streambus.queue.enable must stay true; delete the topic instead`,
    );
  if (!isQueue(before)) requireQueueName(command.name, after);
  requireQueueSettings(state, after);
  return isQueue(after) && !isQueue(before) ? topic : undefined;
}

/** Validates the name of a topic that becomes a job queue, or is created as one. @throws MetadataError `INVALID_CONFIG` */
export function requireQueueName(name: string, configs: ConfigValues): void {
  if (isQueue(configs) && (isInternalTopic(name) || name === schemasTopicName))
    throw invalidConfig(`${name} stores the state of the cluster, so it cannot be a queue`);
}

/** Validates the settings of a topic that is a job queue. @throws MetadataError `INVALID_CONFIG` */
export function requireQueueSettings(state: MetadataState, configs: ConfigValues): void {
  if (!isQueue(configs)) return;
  const level = metadataLevel(state);
  if (level < queuesFromLevel) {
    throw invalidConfig(
      `streambus.queue.enable needs metadata level ${queuesFromLevel}, and the cluster is at level ${level}; finish its upgrade first`,
    );
  }
  if (configs.get('cleanup.policy')?.includes('compact'))
    throw invalidConfig(`cleanup.policy is ${configs.get('cleanup.policy')}; for a queue it must be delete`);
  if (configs.get('message.timestamp.type')?.trim() === 'CreateTime')
    throw invalidConfig('message.timestamp.type is CreateTime; for a queue it must be LogAppendTime');
}
