import { t } from '../../../base/text/language.ts';
import { preparedCopiesOf } from '../../../lab/upgrade/instructions/prepared-files.ts';
import { warningText, warningsOf } from '../../../lab/upgrade/rules/order-rule.ts';
import { fileCommands } from './file-commands.ts';
import { oldReleaseDecisions } from './warnings/old-release-lines.ts';
import { type RollbackWarning, rollbackWarningsOf } from './warnings/rollback-warnings.ts';
import { distinctByJson, type Instruction, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { type TaskSection, platformOfMember, type PlatformTask, taskTitles } from '../platforms/platform.ts';
import type { UpgradeInput } from '../site/server.ts';
import {
  addedIssuesOf,
  withWorkaround,
  needsAcceptance,
  riskOfIssue,
  riskTexts,
  finalIssuesOf,
  auditedIssuesOf,
} from './warnings/added-issues.ts';
import { applicationRequirements } from './applications.ts';
import { backupInstructions, dataLossDangers, storeQuestions } from './warnings/kept-data.ts';
import { sharedSettingDangers } from '../plan/shared-settings.ts';
import { storeChangeDangers } from '../plan/store-changes.ts';
import { spareReplicaDecisions } from '../guarantees/spare-replicas.ts';
import { isUpgraded, stepsOnMember } from '../plan/steps-on.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { unprotectedProxyDangers } from './warnings/unprotected-proxies.ts';
import { unknownPlaceholderDecisions } from './warnings/unknown-placeholders.ts';
import { portCheckInstructions } from './warnings/open-ports.ts';
import { guaranteeChangeMessages } from '../guarantees/decisions.ts';
import { type PlannedGuaranteeChange, plannedGuaranteeChanges } from '../guarantees/planned-changes.ts';
import { earlySwitchDecisions } from './warnings/early-switches.ts';
import { deletedClaimDecisions } from './warnings/lost-volumes.ts';
import { busySlaveDecisions } from './warnings/busy-slaves.ts';
import { unprovenSetting, unprovenSettingDecisions } from '../plan/unproven-settings.ts';
import { verificationSections } from './checks/verification.ts';
import { guessedCommandFilterOf } from '../platforms/withhold-guesses.ts';
import { operationsOf } from '../../../lab/upgrade/site.ts';
import { leftoverChecks } from './checks/leftover-checks.ts';
import { plannedFailoverMessages } from './warnings/planned-failovers.ts';
import { type AcceptanceEntry, upgradeFindingPrefix } from '../../doctor/accepted.ts';
import { type AcceptableRisk, applyAcceptances, type AcceptanceResult } from '../guarantees/acceptance.ts';
import { hostLossDecisions, hostNameQuestions } from '../guarantees/host-losses.ts';
import { type DataLossExposure, assessDataLossExposure } from '../guarantees/exposure.ts';

/** The parts of a runbook other than the numbered steps. */
export interface RunbookSections {
  /** The plan's violations of the rules about step order, each with the line of the plan that causes it. */
  readonly mistakes: readonly string[];
  /** The reasons not to begin: data or guarantees that the upgrade would lose with the current files. */
  readonly dangers: readonly string[];
  /** The ways to lose messages, and the other grave hazards, that the new release or mode adds. */
  readonly risks: readonly string[];
  /** What the user has to decide or answer before the first step. */
  readonly decisions: readonly string[];
  /** Those of `decisions` that no entry can accept, because the steps depend on the answer. */
  readonly questions?: readonly string[];
  /**
   * Which risks and decisions the `--accept` file has removed from `risks` and `decisions`, and which it could still
   * accept.
   */
  readonly settlement: AcceptanceResult;
  /** What the cluster can lose after the upgrade, as far as that is known without a trial. */
  readonly exposure: DataLossExposure;
  /** The known issues that the cluster has only after the upgrade, with their workarounds. */
  readonly addedIssues: readonly string[];
  /** The guarantees that the plan changes. `dangers` and `decisions` announce all of them. */
  readonly changes: readonly PlannedGuaranteeChange[];
  /** Work before the first step. It causes no downtime. */
  readonly preparation: readonly TaskSection[];
  readonly verification: readonly TaskSection[];
  readonly beforeRollback: readonly Instruction[];
  readonly cleanup: readonly Instruction[];
  readonly backWarnings: readonly RollbackWarning[];
}

interface SectionsInput extends PlannedFiles, Pick<UpgradeInput, 'from' | 'to'> {
  readonly proxies?: readonly ConfFile[];
  /** Open decisions about the releases before and after the upgrade. */
  readonly releaseQuestions?: readonly string[];
  readonly acceptances?: readonly AcceptanceEntry[];
}

export function runbookSectionsOf(files: SectionsInput): RunbookSections {
  const { members, script, releaseQuestions = [] } = files;
  const withhold = guessedCommandFilterOf(files);
  const printable = ({ host, parts }: Instruction) => ({ host, parts: withhold(parts) });
  const sections = (all: readonly TaskSection[]) =>
    all.flatMap(({ title, hand }) => (hand.length === 0 ? [] : [{ title, hand: hand.map(printable) }]));
  const unread = members.flatMap((member) => platformOfMember(member)?.unread ?? []);
  const touched = members.flatMap((member) => {
    const platform = stepsOnMember(script, member).length === 0 ? null : platformOfMember(member);
    return platform === null ? [] : [{ platform, isSwitched: isUpgraded(script, member) }];
  });
  const tasks = touched.flatMap(({ platform, isSwitched }) =>
    platform.tasks(isSwitched).map(({ kind, parts }) => ({ kind, host: platform.host, parts })),
  );
  const handOf = (wanted: PlatformTask['kind']) =>
    distinctByJson(tasks.flatMap(({ kind, host, parts }) => (kind === wanted ? [{ host, parts }] : [])));
  const preparation = [
    ...(['verify', 'install', 'carry over', 'start script', 'add'] as const).map((kind) => ({
      title: taskTitles()[kind],
      hand: handOf(kind),
    })),
    { title: t`Check for leftovers of an earlier attempt`, hand: leftoverChecks(script) },
    { title: t`Back up`, hand: backupInstructions(files) },
    {
      title: t`Check the network and the applications`,
      hand: [...portCheckInstructions(files), ...adminCheck(files), ...applicationRequirements(files)],
    },
    ...(['keep claims', 'stop limit', 'protect'] as const).map((kind) => ({
      title: taskTitles()[kind],
      hand: handOf(kind),
    })),
    { title: t`Prepare the files that the steps install`, hand: copyInstructions(script, 'write') },
    {
      title: t`Just before step 1: check that the prepared files are current`,
      hand: copyInstructions(script, 'check'),
    },
  ];
  const issues = addedIssuesOf(files);
  const changes = plannedGuaranteeChanges(files);
  const announced = guaranteeChangeMessages(changes, files);
  const ofFailovers = plannedFailoverMessages(files);
  const ofPlatforms = touched.flatMap(({ platform, isSwitched }) => (isSwitched ? (platform.dangers ?? []) : []));
  const named = (name: string, texts: Iterable<string>) => Array.from(texts, (text) => ({ name, text }));
  const once = (points: readonly AcceptableRisk[]) => new Map(points.map((point) => [point.text, point])).values();
  // Collect the decisions that `--accept` can accept. Questions that an option or a file must answer are not among
  // them, because the steps depend on the answers.
  const decisions: AcceptableRisk[] = [
    ...announced.decisions,
    ...ofFailovers.decisions,
    ...named('spare-replicas', spareReplicaDecisions(files)),
    ...named('host-loss', hostLossDecisions(files)),
    ...named('host-names', hostNameQuestions(files)),
    ...once(touched.flatMap(({ platform }) => platform.questions)),
    ...busySlaveDecisions(files),
    ...unprovenSettingDecisions(files).map((decision) =>
      Object.assign(decision, {
        summary: t`A crash can hide acknowledged messages. ${unprovenSetting.key}=true may prevent that, but is unproved, so the plan does not set it.`,
      }),
    ),
    ...named('early-switch', earlySwitchDecisions(files)),
    ...named('deleted-claims', deletedClaimDecisions(files)),
    ...named('stores', storeQuestions(files)),
    ...named('old-release', oldReleaseDecisions(files)),
    ...named('placeholders', unknownPlaceholderDecisions(script)),
    ...named('not-rehearsed', unrehearsedCommands(script)),
    ...once(unread.flatMap(({ name, question }) => (name === undefined ? [] : { name, text: question }))),
  ];
  const risks = issues.filter(needsAcceptance).map(riskOfIssue);
  const remaining = finalIssuesOf(files);
  const existing = [...new Set([...remaining, ...auditedIssuesOf(files)])]
    .filter(({ id }) => risks.every(({ name }) => name !== id) && decisions.every(({ name }) => name !== id))
    .map(riskOfIssue);
  const settlement = applyAcceptances([...decisions, ...risks], files.acceptances ?? [], existing);
  const unanswered = [...new Set(unread.flatMap(({ name, question }) => (name === undefined ? question : [])))];
  return {
    mistakes: warningsOf(script).map(warningText),
    risks: riskTexts(
      issues.filter((issue) => needsAcceptance(issue) && settlement.open.includes(issue.id)),
      files.to.rocketmq,
    ),
    dangers: [
      ...new Set(ofPlatforms),
      ...dataLossDangers(files),
      ...storeChangeDangers(files),

      ...sharedSettingDangers(files),
      ...unprotectedProxyDangers(files, files.proxies ?? []),
      ...announced.dangers,
      ...ofFailovers.dangers,
    ],
    decisions: [
      ...releaseQuestions,
      ...decisions
        .filter(({ name }) => settlement.open.includes(name))
        .map(({ name, text, sameAs = name }) => `${text} (${upgradeFindingPrefix}${sameAs})`),
      ...unanswered,
    ],
    questions: [...releaseQuestions, ...unanswered],
    settlement,
    exposure: assessDataLossExposure(files, { remaining, added: issues }, settlement),
    addedIssues: issues.map(withWorkaround),
    changes,
    preparation: sections(preparation),
    verification: sections(verificationSections(files)),
    beforeRollback: handOf('before rollback').map(printable),
    cleanup: handOf('cleanup').map(printable),
    backWarnings: rollbackWarningsOf(files).map(({ instruction, steps }) => ({
      instruction: printable(instruction),
      steps,
    })),
  };
}

/**
 * Returns an open decision that lists the custom commands in the plan. They are only printed and never run, so the
 * result of a rehearsal says nothing about them.
 */
function unrehearsedCommands(script: PlannedFiles['script']): string[] {
  const byLine = new Map(
    script.flatMap(({ unrehearsed }) =>
      unrehearsed?.programs.length ? [[unrehearsed.place, unrehearsed.programs] as const] : [],
    ),
  );
  const lines = [...byLine].map(([place, programs]) => `${place()} ${distinctByJson(programs).join(', ')}`);
  return lines.length === 0
    ? []
    : [
        t`These commands of the plan are not rehearsed, so check yourself that they do what their steps assume: ${lines.join('; ')}.`,
      ];
}

/**
 * Returns the instructions that write or check the prepared files. Hosts with the same commands are placed next to each
 * other, so that the runbook can show those commands once.
 */
function copyInstructions(script: PlannedFiles['script'], task: 'write' | 'check'): Instruction[] {
  const all = preparedCopiesOf(script).map(({ host, of }) => ({ host, parts: [{ kind: 'copy', task, of } as const] }));
  return [...Map.groupBy(all, ({ parts }) => fileCommands(parts[0]!).join()).values()].flat();
}

/** Returns a check that `mqadmin` works. The steps depend on it, so it is tested before the maintenance window. */
function adminCheck({ script }: PlannedFiles): Instruction[] {
  const member =
    script.flatMap(({ members }) => members).find(({ role }) => role === 'broker') ?? script[0]?.members[0];
  if (member === undefined) return [];
  const list = operationsOf(member).mqadmin(
    ['clusterList', '-n', member.labels.namesrvs ?? ''],
    isUpgraded(script, member),
  );
  return [
    {
      host: list.host,
      parts: [textPart(t`Check that mqadmin works. This must list every broker:`), { ...list, readOnly: true }],
    },
  ];
}
