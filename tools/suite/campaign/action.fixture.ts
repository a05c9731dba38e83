import type { FaultName } from '../../lab/faults/faults.ts';
import { type Action, faultOperation, type Operation } from './action.ts';

export const action = (operation: Operation, at: string | null = null): Action => ({ ...operation, at });
export const fault = (who: string | readonly string[], name: FaultName, durationMs: number | null = null): Action =>
  action(faultOperation([who].flat(), name, durationMs));
export const recovery = (who: string): Action => action({ kind: 'recovery', who });
export const upgrade = (who: string): Action => action({ kind: 'upgrade', who });
export const command = (text: string): Action => action({ kind: 'command', command: text });
