import { t } from '../../../../base/text/language.ts';
import type { Target } from '../../../../lab/targets/target.ts';
import { isReleaseAssumed } from '../../site/running-release.ts';
import { rehearsalCommand } from '../command-line.ts';

/** A notice that the rehearsal runs the reference server, with the command that rehearses Apache RocketMQ instead. */
export interface OwnServerNotice {
  readonly said: string;
  readonly command: string;
}

/**
 * Returns the notice that the rehearsal runs the reference server, or null if neither target is that server.
 * @param example the new release to use in the suggested command, in place of the release that the reference server
 * imitates
 */
export function ownServerNoticeOf(
  from: Target,
  to: Target,
  argv: readonly string[],
  example?: string,
): OwnServerNotice | null {
  const standIns = [from, to].filter(({ isReference }) => isReference);
  if (standIns.length === 0) return null;
  const what = from === to || standIns.length === 2 ? '' : t` as ${standIns[0]!.name}`;
  const real = (target: Target, version = target.rocketmq) => (target.isReference ? `apache:${version}` : target.name);
  // Put a placeholder in the command instead of an assumed release. If the user pasted the guess, it would count as
  // their answer and close the runbook's open decision.
  const running = isReleaseAssumed(from) ? 'YOUR_RELEASE' : real(from);
  const guess = isReleaseAssumed(from) ? t` (replace YOUR_RELEASE with the release that you run)` : '';
  const keepsRelease = from.isReference && to.isReference && from.rocketmq === to.rocketmq;
  const next = keepsRelease ? running : real(to, example);
  return {
    said:
      example === undefined || example === to.rocketmq
        ? t`This rehearsal runs the reference server${what}, not Apache RocketMQ. To rehearse with Apache RocketMQ${guess}, run:`
        : t`The reference server only imitates ${to.rocketmq}. To rehearse with Apache RocketMQ, name both releases${guess}, for example:`,
    command: rehearsalCommand([...withoutOwnServer(argv), '--from', running, '--to', next]),
  };
}

/**
 * Removes from the arguments `--from`, `--to`, and the `compressed` profile, whose timeouts are meant only for
 * The reference server.
 */
function withoutOwnServer(argv: readonly string[]): string[] {
  const isDropped = (option: string) => /^--(?:from=|to=|profile=compressed$)/.test(option);
  const startsPair = (i: number) => argv[i]?.includes('=') === false && isDropped(`${argv[i]}=${argv[i + 1]}`);
  return argv.filter((text, i) => !isDropped(text) && !startsPair(i) && !startsPair(i - 1));
}
