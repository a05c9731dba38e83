import { toPrintableLine } from '../../base/text/one-line.ts';
import type { FileLocation } from '../../model/deployment/platforms/workload.ts';

/** Whether a finding's path is the address of a running server, which has no line numbers. */
export function isServerAddress(path: string): boolean {
  return /^[^\s/\\]+:\d+$/.test(path);
}

export function locationText({ path, line }: FileLocation): string {
  return isServerAddress(path) ? path : `${toPrintableLine(path)}:${line}`;
}
