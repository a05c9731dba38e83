import { javaTrim } from '../../../reference-impl/config/convert.ts';
import { printable } from './printable.ts';

export function oneLine(text: string): string {
  return printable(javaTrim(text));
}
