import { specOf } from '../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { isSecret } from '../../../base/secrets.ts';
import { decodedForDisplay } from '../../../model/deployment/text/readable.ts';

export function valueInForce(file: ConfFile, key: string): string {
  if (isSecret(key) || specOf(file.reader, key) === undefined) return 'RocketMQ does not use the intended value.';
  const value = oneLine(decodedForDisplay(file.text(key)));
  const isDefault = file.given(key) === undefined;
  const what = value === '' ? 'nothing' : value;
  return `RocketMQ silently uses ${what} for ${key}${isDefault ? ', the default' : ''}.`;
}
