import { t, translated } from '../../../base/text/language.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { requiredMinInSyncReplicas } from '../../../lab/upgrade/script/synchronous-replication.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { threeReplicaCaveat, twoReplicaCaveat } from '../../doctor/analysis/pair-cost.ts';
import type { UpgradeInput } from '../site/server.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { AcceptableRisk } from './acceptance.ts';
import { guaranteeDescriptions } from './guarantees.ts';
import type { PlannedGuaranteeChange } from './planned-changes.ts';

type Files = Pick<PlannedFiles, 'members' | 'serverOf'> & Pick<UpgradeInput, 'to'>;

/**
 * Returns one message per distinct change of a guarantee, listing all affected groups. The loss of synchronous
 * replication is a danger; other changes are decisions for the operator.
 */
export function guaranteeChangeMessages(
  changes: readonly PlannedGuaranteeChange[],
  files: Files,
): { dangers: string[]; decisions: AcceptableRisk[] } {
  const sizes = Map.groupBy(files.members, ({ group }) => group);
  const isDanger = ({ guarantee, after }: PlannedGuaranteeChange) =>
    guarantee === 'replication' && after === 'asynchronous';
  const byText = Map.groupBy(
    changes.filter((change) => !isDanger(change)),
    (change) => {
      const advice = adviceOn(change, sizes.get(change.member.group)!.length, files.to);
      return t`${differenceText(change)} ${advice}`;
    },
  );
  const lost = Map.groupBy(changes.filter(isDanger), ({ member }) => member.group);
  const causes = [...lost].map(([group, ofGroup]) =>
    sizes.get(group)!.length === 1 ? t`${group} has no slave` : missingSetting(ofGroup, files),
  );
  const danger = t`Do not begin yet: replication is synchronous now and asynchronous after this upgrade, so the loss of a master can lose acknowledged messages. ${causes.join('; ')}.`;
  return {
    dangers: causes.length === 0 ? [] : [danger],
    decisions: [...byText].map(([text, sameText]) => {
      const groups = new Set(sameText.map(({ member }) => member.group));
      return {
        name: sameText[0]!.guarantee,
        text: t`Decide before you begin, for ${[...groups].join(', ')}: ${text}`,
        summary: summaryOf(sameText[0]!),
        sameAs: issueOf(sameText[0]!, files.to)?.id,
      };
    }),
  };
}

function differenceText({ guarantee, before, after, wasDLedger }: PlannedGuaranteeChange): string {
  if (guarantee === 'flush' && wasDLedger)
    return t`DLedger mode ignores flushDiskType, which takes effect as ${after} after the upgrade.`;
  return t`${translated(guaranteeDescriptions[guarantee].title)} is ${translated(before)} now, and ${translated(after)} after the upgrade.`;
}

function summaryOf(change: PlannedGuaranteeChange): string {
  if (change.guarantee === 'flush' && change.after === 'SYNC_FLUSH')
    return t`With SYNC_FLUSH, every send waits for the disk, which lowers throughput.`;
  return differenceText(change).replace(/^./, (letter) => letter.toUpperCase());
}

/**
 * Returns the known issue, if it applies to this change, in which a master that waits for all in-sync slaves
 * acknowledges a message with too few copies.
 */
function issueOf({ guarantee, file }: PlannedGuaranteeChange, to: Target): KnownIssue | undefined {
  const waitsForAll = file.flag('enableControllerMode') && file.flag('allAckInSyncStateSet');
  return guarantee === 'copies' && waitsForAll ? requiredMinInSyncReplicas(to)?.issue : undefined;
}

function adviceOn(change: PlannedGuaranteeChange, replicas: number, to: Target): string {
  const { guarantee, before, after, file } = change;
  if (guarantee === 'slaveReads' && after === 'refused')
    return t`Consumers receive no messages while a group has no master. Rehearse again with --configure slaveReadEnable=true, or accept that.`;
  if (guarantee === 'slaveReads')
    return t`Consumers can then read while a master restarts. Keep slaveReadEnable=true, or remove it after the last step.`;
  if (guarantee === 'replication' && file.flag('allAckInSyncStateSet'))
    return t`Every send then waits for the in-sync slaves; without that, any failover can lose messages. Keep that, or rehearse again with --configure allAckInSyncStateSet=false.`;
  if (guarantee === 'flush' && after === 'SYNC_FLUSH')
    return t`Every send then waits for the disk, which lowers throughput. Keep that, or rehearse again with --configure flushDiskType=ASYNC_FLUSH.`;
  if (guarantee !== 'copies' || !file.flag('enableControllerMode'))
    return t`No step restores it. Check ${guaranteeDescriptions[guarantee].settings}, or accept the change.`;
  if (!file.flag('allAckInSyncStateSet'))
    return t`Without allAckInSyncStateSet, the master waits for inSyncReplicas brokers, whatever minInSyncReplicas is. Rehearse again with --configure inSyncReplicas=${before}, or accept the change.`;
  const issue = issueOf(change, to);
  const risk = t`A master that has lost its slaves keeps acknowledging messages.${issue === undefined ? '' : t` ${to.rocketmq} has a known issue: ${translated(issue.title)}`}`;
  const choice =
    replicas > Number(before)
      ? t`${risk} Rehearse again with --configure minInSyncReplicas=${before}, or accept the risk.`
      : t`${risk} minInSyncReplicas=${before} on every replica limits that to the sends already waiting for a slave, but ${replicas === 2 ? translated(twoReplicaCaveat) : t`the group then refuses writes while any replica is down`}. Set it with --configure minInSyncReplicas=${before}, or accept the risk.`;
  return `${choice} ${translated(threeReplicaCaveat)}`;
}

/**
 * Describes the setting that a group needs to keep synchronous replication, and the lines of the user's files that
 * contradict it.
 * @param changes the changes of a single group
 */
function missingSetting(changes: readonly PlannedGuaranteeChange[], { serverOf }: Files): string {
  const [{ member: first, file }] = changes as [PlannedGuaranteeChange];
  const [key, value] = file.flag('enableControllerMode') ? ['allAckInSyncStateSet', 'true'] : ['inSyncReplicas', '2'];
  const places = changes.flatMap(({ member }) => {
    const ownFile = serverOf(member)!.file;
    const given = ownFile.facts.pairs.findLast((pair) => pair.key === key);
    return given === undefined || given.value === value ? [] : [`${ownFile.path}:${given.line}`];
  });
  const kept = places.length === 0 ? '' : t`, and the plan keeps your value in ${[...new Set(places)].join(', ')}`;
  return t`${first.group} needs ${key}=${value} on every replica${kept}`;
}
