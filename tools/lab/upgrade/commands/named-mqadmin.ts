// Checks that a plan's mqadmin steps also work with Apache's mqadmin. A rehearsal runs Switchlab's mqadmin, but its
// runbook uses Apache's, whose commands and options differ by release. Apache's mqadmin exits with 0 for a command that
// it lacks, so such a step would be skipped unnoticed.
import { isDeepStrictEqual } from 'node:util';
import { major, satisfies } from 'semver';
import type { AdminCommand } from '../../../../reference-impl/admin/command.ts';
import { commonOptions, parseOptions } from '../../../../reference-impl/admin/options.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import type { PlannedState } from '../state/planned-state.ts';
import { operationsOf, type SiteMember } from '../site.ts';
import { parseAdminCall } from './admin-call.ts';
import type { Effects } from '../effects.ts';

/**
 * The releases that have each command, according to `MQAdminStartup`. The first row whose pattern matches the command's
 * name applies.
 */
const releasesByName: readonly (readonly [name: RegExp, range: string])[] = [
  [/^getAclConfig$/, '<4.9.8 || >=5.0.0 <5.2.0'],
  [/AclConfig|^updateGlobalWhiteAddr$/, '<5.3.3'],
  [/(User|Acl)$/, '>=5.3.0'],
  [/^addWritePerm$/, '>=4.9.2'],
  [/^cleanBrokerMetadata$/, '>=5.1.1'],
];

/**
 * The commands that require exactly one of -b and -c in 5.5.1, but not in 5.3.3. The releases in between are assumed to
 * require it.
 */
const needsBrokerOrCluster = { commands: ['getBrokerConfig', 'getBrokerEpoch'], range: '>5.3.3' };

/**
 * Throws `SetupError` if an `mqadmin` step does not work with the mqadmin that the runbook names for this server.
 * @param isUpgraded whether the plan upgrades the server
 */
export function assertRunbookMqadminWorks(
  { adminArguments }: Effects,
  member: SiteMember,
  state: PlannedState,
  isUpgraded: boolean,
): void {
  if (adminArguments === undefined) return;
  const { to, from } = state.site;
  const { rocketmq } = isUpgraded || hasOnlyNewMqadmin(member) ? to : from;
  if (rocketmq === null) return;
  const refusal = mqadminRefusal(adminArguments, rocketmq) ?? oldBrokerRefusal(adminArguments, rocketmq, state);
  if (refusal !== null)
    throw new SetupError(`mqadmin ${adminArguments[0]}: the runbook uses the mqadmin of ${rocketmq}, which ${refusal}`);
}

/**
 * Returns the reason why the mqadmin of a release would reject a rehearsed command, as a clause followed by a remedy.
 * Returns null if it accepts the command.
 */
export function mqadminRefusal(words: readonly string[], version: string): string | null {
  const { command, options } = parseAdminCall(words)!;
  if (!satisfies(version, releasesWith(command)))
    return 'has no such command. Remove the step, and run the command yourself with the mqadmin of a release that has it.';
  try {
    parseOptions([...command.options(major(version) >= 5 ? 'new' : 'old'), ...commonOptions], words.slice(1));
  } catch (thrown) {
    return `does not accept these options (${errorText(thrown)}). \`mqadmin help ${command.name}\` lists its own.`;
  }
  const isStrict =
    needsBrokerOrCluster.commands.includes(command.name) && satisfies(version, needsBrokerOrCluster.range);
  return isStrict && options.has('b') === options.has('c') ? 'needs either -b or -c. Give exactly one of them.' : null;
}

/**
 * Returns the reason why a command would fail on a 4.x broker, or null. From 5.0.0 on, `consumerProgress` and
 * `topicStatus` also ask a broker for the topic's configuration, which 4.x does not support.
 */
function oldBrokerRefusal(words: readonly string[], version: string, state: PlannedState): string | null {
  const { command, options } = parseAdminCall(words)!;
  const asksForTopic = command.name === 'consumerProgress' || (command.name === 'topicStatus' && !options.has('c'));
  const oldBroker = state.site.brokers.find((broker) => state.of(broker).process?.target.release === 'old');
  if (!asksForTopic || major(version) < 5 || oldBroker === undefined) return null;
  return `cannot ask a 4.x broker for this, and ${oldBroker.name} runs 4.x at this point. Move the step after the upgrade.`;
}

function releasesWith({ name, releases }: AdminCommand): string {
  const [, range] = releasesByName.find(([pattern]) => pattern.test(name)) ?? [];
  return range ?? (releases.includes('old') ? '*' : '>=5.0.0');
}

/**
 * Returns true if this member has only the new release's mqadmin. The old release's is available only on a host whose
 * folders are known. Containers use the new image.
 */
function hasOnlyNewMqadmin(member: SiteMember): boolean {
  const operations = operationsOf(member);
  return isDeepStrictEqual(operations.mqadmin([], false), operations.mqadmin([], true));
}
