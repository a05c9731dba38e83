import type { Target } from '../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';

/** A target that counts as an Apache release, which would have to be downloaded. */
export const standIn = (rocketmq: string): Target => ({
  ...parseOneTarget(rocketmq.startsWith('4.') ? 'reference:old' : 'reference:new'),
  rocketmq,
});

export const textOf = ({ facts }: ConfFile): string =>
  facts.pairs.map(({ key, value }) => `${key}=${value}\n`).join('');
