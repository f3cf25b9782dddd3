/** The lines of JSON between a test and the agent in its guest. Bytes are in Base64. */

export interface AgentRequest {
  readonly id: number;
  readonly script: string;
  readonly input: string;
}

export type AgentMessage =
  | { readonly type: 'booted' }
  | {
      readonly type: 'result';
      readonly id: number;
      readonly code: number | null;
      readonly stdout: string;
      readonly stderr: string;
    };
