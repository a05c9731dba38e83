import { t } from '../../../base/text/language.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { rehearsalCommand } from './command-line.ts';

/** A notice that the rehearsal runs Switchlab's own server, with the command that rehearses Apache RocketMQ instead. */
export interface OwnServerNotice {
  readonly said: string;
  readonly command: string;
}

/** Returns null if neither target is Switchlab's own server. */
export function ownServerNoticeOf(from: Target, to: Target, argv: readonly string[]): OwnServerNotice | null {
  const own = [from, to].filter(({ isReference }) => isReference);
  if (own.length === 0) return null;
  const what = from === to || own.length === 2 ? '' : t` as ${own[0]!.name}`;
  const real = (option: '--from' | '--to', target: Target) => [
    option,
    isReleaseAssumed(target) ? 'YOUR_RELEASE' : target.isReference ? `apache:${target.rocketmq}` : target.name,
  ];
  return {
    said: t`This rehearsal runs Switchlab's own server${what}, not Apache RocketMQ. To rehearse with Apache RocketMQ, run:`,
    command: rehearsalCommand([...withoutTargets(argv), ...real('--from', from), ...real('--to', to)]),
  };
}

function withoutTargets(argv: readonly string[]): string[] {
  const isTarget = (text: string | undefined) => text === '--from' || text === '--to';
  return argv.filter((text, i) => !isTarget(text) && !isTarget(argv[i - 1]) && !/^--(from|to)=/.test(text));
}
