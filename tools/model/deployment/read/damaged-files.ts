import { SwitchlabError } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import type { ConfFileFacts } from '../conf-file.ts';

type Named = Pick<ConfFileFacts, 'path' | 'role' | 'pairs'>;

/** Throws `SetupError` if RocketMQ can parse none of the files, which leaves nothing to check. */
export function throwIfAllUnparsable(files: readonly Named[]): void {
  if (files.every(({ pairs }) => pairs.some(({ damage }) => damage !== undefined))) throwIfAnyUnparsable(files);
}

/** Throws `SetupError` listing every file that RocketMQ cannot parse. */
export function throwIfAnyUnparsable(files: readonly Named[]): void {
  const damages = files.flatMap(({ path, role, pairs }) => {
    const damaged = pairs.find(({ damage }) => damage !== undefined);
    if (damaged === undefined) return [];
    const text = `${role === 'proxy' ? 'Proxy configuration' : 'Configuration file'} ${path}, line ${damaged.line}`;
    return [new SwitchlabError('CONFIG_FILE_UNREADABLE', `${text}: ${damaged.damage}.`).describe()];
  });
  if (damages.length > 0) throw new SetupError(damages.join('\n'));
}
