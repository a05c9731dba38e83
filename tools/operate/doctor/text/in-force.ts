import { findKeySpec } from '../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { isSecretKey } from '../../../base/secrets.ts';
import { decodedForDisplay } from '../../../model/deployment/text/readable.ts';

export function describeEffectiveValue(file: ConfFile, key: string): string {
  if (isSecretKey(key) || findKeySpec(file.reader, key) === undefined)
    return 'RocketMQ does not use the intended value.';
  const value = toPrintableLine(decodedForDisplay(file.text(key)));
  const isDefault = file.given(key) === undefined;
  const what = value === '' ? 'nothing' : value;
  return `RocketMQ silently uses ${what} for ${key}${isDefault ? ', the default' : ''}.`;
}
