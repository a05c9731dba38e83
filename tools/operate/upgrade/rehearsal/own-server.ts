import type { Target } from '../../../lab/targets/target.ts';
import { rehearsalCommand } from './command-line.ts';

/** Says that not Apache RocketMQ is rehearsed, and what the user types for that. */
export interface OwnServer {
  readonly said: string;
  readonly command: string;
}

/** Null when only real releases, or what the user calls so, take part. @param argv arguments of this rehearsal */
export function ownServerOf(from: Target, to: Target, argv: readonly string[]): OwnServer | null {
  const own = [from, to].filter(({ isReference }) => isReference);
  if (own.length === 0) return null;
  const what = from === to || own.length === 2 ? '' : ` as ${own[0]!.name}`;
  const real = (option: '--from' | '--to', target: Target) => [
    option,
    target.isReference ? `apache:${target.rocketmq}` : target.name,
  ];
  return {
    said: `This rehearsal runs Switchlab's own server${what}, not Apache RocketMQ. To rehearse with Apache RocketMQ, run:`,
    command: rehearsalCommand([...withoutTargets(argv), ...real('--from', from), ...real('--to', to)]),
  };
}

/** The arguments but `--from` and `--to`, written with a space or an equals sign. */
function withoutTargets(argv: readonly string[]): string[] {
  const isTarget = (text: string | undefined) => text === '--from' || text === '--to';
  return argv.filter((text, i) => !isTarget(text) && !isTarget(argv[i - 1]) && !/^--(from|to)=/.test(text));
}
