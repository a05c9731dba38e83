import { t, translated } from '../../../base/text/language.ts';
import { preparedCopiesOf } from '../../../lab/upgrade/instructions/prepared-files.ts';
import { warningText, warningsOf } from '../../../lab/upgrade/rules/order-rule.ts';
import { fileCommands } from './file-commands.ts';
import { oldReleaseDecisions } from './warnings/old-release-lines.ts';
import { type RollbackWarning, rollbackWarningsOf } from './warnings/rollback-warnings.ts';
import { distinct, type Instruction, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { type TaskSection, platformIn, type PlatformTask, taskTitles } from '../platforms/platform.ts';
import type { Upgrade } from '../plan/fit.ts';
import {
  addedIssuesOf,
  addedIssueTexts,
  isRisk,
  riskTexts,
  finalIssuesOf,
  auditedIssuesOf,
} from './warnings/added-issues.ts';
import { applicationRequirements } from './applications.ts';
import { backupInstructions, dataLossDangers, storeQuestions } from './warnings/kept-data.ts';
import { sharedSettingDangers } from '../plan/shared-settings.ts';
import { storeChangeDangers } from '../plan/store-changes.ts';
import { spareReplicaDecisions } from '../guarantees/spare-replicas.ts';
import { isUpgraded, stepsOn } from '../plan/steps-on.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { unprotectedProxyDangers } from './warnings/unprotected-proxies.ts';
import { unknownPlaceholderDecisions } from './warnings/unknown-placeholders.ts';
import { portCheckInstructions } from './warnings/open-ports.ts';
import { guaranteeChangeMessages } from '../guarantees/decisions.ts';
import { type PlannedChange, plannedChanges } from '../guarantees/planned-changes.ts';
import { earlySwitchDecisions } from './warnings/early-switches.ts';
import { verificationOf } from './checks/verification.ts';
import { withholdGuessesOf } from '../platforms/withhold-guesses.ts';
import { operationsOf } from '../../../lab/upgrade/site.ts';
import { leftoverChecks } from './checks/leftover-checks.ts';
import { plannedFailoverMessages } from './warnings/planned-failovers.ts';
import { type Acceptance, upgradePrefix } from '../../doctor/accepted.ts';
import { type OpenPoint, settle, type Settlement } from '../guarantees/acceptance.ts';
import { hostLossDecisions } from '../guarantees/host-losses.ts';
import { isGrave } from '../../../model/known-issues/known-issue.ts';
import { type Exposure, exposureOf } from '../guarantees/exposure.ts';

/** The parts of a runbook other than the numbered steps. */
export interface RunbookSections {
  /** The rules about order that the plan breaks, each with its line. */
  readonly mistakes: readonly string[];
  /** The reasons not to begin: data or guarantees that the upgrade would lose with the current files. */
  readonly dangers: readonly string[];
  /** The ways to lose messages, and the other grave hazards, that the new release or mode adds. */
  readonly risks: readonly string[];
  /** What the user has to decide or answer before the first step. */
  readonly decisions: readonly string[];
  /** What `--accept` has taken out of `risks` and `decisions`, and what it can still take. */
  readonly settlement: Settlement;
  /** What the cluster can lose after the upgrade, as far as that is known without a trial. */
  readonly exposure: Exposure;
  /** The serious known issues that the cluster has only after the upgrade, with their workarounds. */
  readonly addedIssues: readonly string[];
  /** The guarantees that the plan changes. `dangers` and `decisions` announce all of them. */
  readonly changes: readonly PlannedChange[];
  /** Work before the first step. It causes no downtime. */
  readonly preparation: readonly TaskSection[];
  readonly verification: readonly TaskSection[];
  readonly beforeRollback: readonly Instruction[];
  readonly cleanup: readonly Instruction[];
  readonly backWarnings: readonly RollbackWarning[];
}

interface SectionsInput extends PlannedFiles, Pick<Upgrade, 'from' | 'to'> {
  readonly proxies?: readonly ConfFile[];
  /** Open decisions about the releases before and after the upgrade. */
  readonly releaseQuestions?: readonly string[];
  readonly acceptances?: readonly Acceptance[];
}

export function runbookSectionsOf(files: SectionsInput): RunbookSections {
  const { members, script, releaseQuestions = [] } = files;
  const withhold = withholdGuessesOf(files);
  const printable = ({ host, parts }: Instruction) => ({ host, parts: withhold(parts) });
  const sections = (all: readonly TaskSection[]) =>
    all.flatMap(({ title, hand }) => (hand.length === 0 ? [] : [{ title, hand: hand.map(printable) }]));
  const unread = members.flatMap((member) => platformIn(member)?.unread ?? []);
  const touched = members.flatMap((member) => {
    const platform = stepsOn(script, member).length === 0 ? null : platformIn(member);
    return platform === null ? [] : [{ platform, isSwitched: isUpgraded(script, member) }];
  });
  const tasks = touched.flatMap(({ platform, isSwitched }) =>
    platform.tasks(isSwitched).map(({ kind, parts }) => ({ kind, host: platform.host, parts })),
  );
  const handOf = (wanted: PlatformTask['kind']) =>
    distinct(tasks.flatMap(({ kind, host, parts }) => (kind === wanted ? [{ host, parts }] : [])));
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
  const changes = plannedChanges(files);
  const announced = guaranteeChangeMessages(changes, files);
  const ofFailovers = plannedFailoverMessages(files);
  const ofPlatforms = touched.flatMap(({ platform, isSwitched }) => (isSwitched ? (platform.dangers ?? []) : []));
  const named = (name: string, texts: Iterable<string>) => Array.from(texts, (text) => ({ name, text }));
  const once = (points: readonly OpenPoint[]) => new Map(points.map((point) => [point.text, point])).values();
  // Questions that an option or a file answers are not among these, because the steps depend on their answers.
  const decisions: OpenPoint[] = [
    ...announced.decisions,
    ...ofFailovers.decisions,
    ...named('spare-replicas', spareReplicaDecisions(files)),
    ...named('host-loss', hostLossDecisions(files)),
    ...once(touched.flatMap(({ platform }) => platform.questions)),
    ...named('early-switch', earlySwitchDecisions(files)),
    ...named('stores', storeQuestions(files)),
    ...named('old-release', oldReleaseDecisions(files)),
    ...named('placeholders', unknownPlaceholderDecisions(script)),
    ...named('not-rehearsed', unrehearsedCommands(script)),
    ...once(unread.flatMap(({ name, question }) => (name === undefined ? [] : { name, text: question }))),
  ];
  const risks = issues.filter(isRisk).map((issue) => ({
    name: issue.id,
    text: translated(issue.title),
    partOf: `risks-of-${files.to.rocketmq}`,
    isGrave: issue.harm === 'lost' && isGrave(issue),
  }));
  const remaining = finalIssuesOf(files);
  const existing = [...new Set([...remaining, ...auditedIssuesOf(files)])]
    .filter(({ id }) => risks.every(({ name }) => name !== id) && decisions.every(({ name }) => name !== id))
    .map(({ id, title }) => ({ name: id, text: translated(title) }));
  const settlement = settle([...decisions, ...risks], files.acceptances ?? [], existing);
  return {
    mistakes: warningsOf(script).map(warningText),
    risks: riskTexts(
      issues.filter(({ id }) => settlement.open.includes(id)),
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
        .map(({ name, text, sameAs = name }) => `${text} (${upgradePrefix}${sameAs})`),
      ...new Set(unread.flatMap(({ name, question }) => (name === undefined ? question : []))),
    ],
    settlement,
    exposure: exposureOf(files, { remaining, added: issues }, settlement),
    addedIssues: addedIssueTexts(issues),
    changes,
    preparation: sections(preparation),
    verification: sections(verificationOf(files)),
    beforeRollback: handOf('before rollback').map(printable),
    cleanup: handOf('cleanup').map(printable),
    backWarnings: rollbackWarningsOf(files).map(({ instruction, steps }) => ({
      instruction: printable(instruction),
      steps,
    })),
  };
}

/** A plan's own commands are only printed, so the result of a rehearsal says nothing about them. */
function unrehearsedCommands(script: PlannedFiles['script']): string[] {
  const byLine = new Map(
    script.flatMap(({ unrehearsed }) =>
      unrehearsed?.programs.length ? [[unrehearsed.place, unrehearsed.programs] as const] : [],
    ),
  );
  const lines = [...byLine].map(([place, programs]) => `${place()} ${distinct(programs).join(', ')}`);
  return lines.length === 0
    ? []
    : [
        t`These commands of the plan are not rehearsed, so check yourself that they do what their steps assume: ${lines.join('; ')}.`,
      ];
}

/** Hosts with the same commands are adjacent, so that the runbook can show those once. */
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
