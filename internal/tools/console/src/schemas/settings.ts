import { z } from 'zod';

export const setting = z.object({
  name: z.string(),
  value: z.string().nullable().describe('null: secret, or not set'),
  source: z
    .enum(['topic', 'broker', 'cluster', 'file', 'default', 'other'])
    .describe(
      'where the value comes from: the topic, a change of the running broker or cluster, the configuration of the broker, or the default',
    ),
  type: z.enum(['boolean', 'string', 'integer', 'number', 'list', 'secret']),
  isReadOnly: z.boolean().describe('whether it can only be changed by a restart'),
  documentation: z.string(),
});
export type Setting = z.infer<typeof setting>;

export const settingList = z.object({ settings: z.array(setting) });
export type SettingList = z.infer<typeof settingList>;

export const settingChanges = z
  .record(z.string(), z.string().nullable())
  .describe('new values by name; null removes a value, so that the default applies');
export type SettingChanges = z.infer<typeof settingChanges>;
