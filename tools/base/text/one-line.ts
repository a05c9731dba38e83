import { javaTrim } from '../../../reference-impl/config/convert.ts';
import { escapeUnprintable } from './printable.ts';

export function toPrintableLine(text: string): string {
  return escapeUnprintable(javaTrim(text));
}
