export const nodeIds = [1, 2, 3];

export interface NodeSettings {
  readonly id: number;
  readonly host: string;
  readonly directory: string;
  readonly onCore: boolean;
}

export function portOf(id: number): number {
  return 7200 + id;
}
