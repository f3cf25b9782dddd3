// biome-ignore-all lint/suspicious/noExplicitAny: exact-types.test.ts has to find these.
type Passed<Use extends string, Before, Now extends Before> = { [use: string]: Before; call: Now }[Use];

export declare function open(options: { input: any; onEvent?: (event: any) => any }): Promise<{
  list(): AsyncIterable<{ loose: any } | undefined>;
  branch<Value>(): Value extends string ? number : { loose: any };
  passed<Use extends string = 'call'>(): Passed<Use, { exact?: any }, { exact: number; loose: any }>;
}>;
