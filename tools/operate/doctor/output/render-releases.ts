// The output of `releases`, which fits on a screen of 80 by 24.
import { gt } from 'semver';
import { tableLines } from '../../../base/text/table.ts';
import { wrap } from '../../../base/text/wrap.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isStock } from '../../../model/known-issues/builds.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import {
  failoversPagePath,
  type MeasuredChoice,
  measuredChoices,
  patchedChoices,
} from '../../../model/known-issues/failovers.ts';
import { fixedRelease } from '../../../model/known-issues/patches.ts';
import { observedCauses } from '../../../model/known-issues/remaining-causes.ts';
import {
  addClusters,
  comparedRuns,
  lossPercent,
  recordedSimulations,
} from '../../../model/known-issues/simulations.ts';
import {
  answerText,
  cautionTexts,
  changeTexts,
  dataTexts,
  confirmedLosses,
  moveText,
  objectionsTo,
} from '../releases/advice-text.ts';
import { type Advice, adviceFor } from '../releases/advice.ts';
import { classOf, compareHarm, decidingCriterion, issuesOnlyIn, measurementOf } from '../releases/ranking.ts';
import type { ReleaseHits } from '../releases/release-hits.ts';

const labelWidth = 9;
const reasonsMax = 2;

/**
 * The answer, what to change, why another release lost, and a table that compares staying, a new release and controller mode.
 * @param assumed what the advice takes for granted because the user did not say it
 */
export function renderReleases(
  present: Deployment,
  advice: Advice,
  columns: number,
  assumed: readonly string[] = [],
): string {
  const row = (label: string, sentences: readonly string[]) =>
    sentences.length === 0
      ? []
      : [label.padEnd(labelWidth) + wrap(sentences.join(' '), columns - labelWidth, ' '.repeat(labelWidth))];
  const choices = choicesOf(present, advice);
  return [
    wrap(answerText(advice), columns, ''),
    '',
    ...row('Assumed', assumed),
    ...row('Change', [...dataTexts(advice), ...changeTexts(advice.best)]),
    ...row('Caution', cautionTexts(advice)),
    ...rivalsOf(advice)
      .slice(0, reasonsMax)
      .flatMap((rival) => row('Why not', [`${rival.version}:`, reasonAgainst(rival, advice)])),
    '',
    ...tableOf(choices),
    wrap(limitsOf(choices, advice), columns, ''),
  ]
    .join('\n')
    .replace('\n\n\n', '\n\n');
}

/** The releases that a reader expects instead: their own if it has a grave issue, the one that the manual names, and the newest. */
function rivalsOf(advice: Advice): ReleaseHits[] {
  const { releases, best, from } = advice;
  const own = releases.filter((one) => one.version === from && objectionsTo(one, advice).length > 0);
  const measured = releases
    .filter(({ version, layout }) => layout !== undefined && version === measuredChoices()[0]?.release)
    .filter((one) => one.isOlder !== true || objectionsTo(one, advice).length > 0);
  return [...new Set([...own, ...measured, releases[0]!])].filter((one) => one !== best);
}

function reasonAgainst(rival: ReleaseHits, advice: Advice): string {
  const { best } = advice;
  const [grave] = objectionsTo(rival, advice);
  if (grave !== undefined)
    return titleWithEvidence(grave) + (grave.usage === undefined ? '' : ' Your files suggest this use.');
  if (compareHarm(rival, best) < 0) return moveText(rival)!;
  const criterion = decidingCriterion(best, rival);
  const issues = issuesOnlyIn(rival, best);
  if (criterion === undefined) return 'It ranks the same, and is older.';
  if (criterion === 'lossy')
    return measurementOf(rival) === undefined
      ? 'Its failovers were not measured.'
      : 'More of its measured failovers ended in data loss or divergence.';
  if (criterion !== 'untested') return titleWithEvidence(issues.find((issue) => classOf(issue, rival) === criterion)!);
  const observed = issues.find((issue) => classOf(issue, rival) !== 'unseen');
  return `It has no published results.${observed === undefined ? '' : ` Also: ${titleWithEvidence(observed)}`}`;
}

interface Choice {
  readonly name: string;
  /** Absent for the patched build, whose causes docs/patches.md counts by another rule. */
  readonly release?: ReleaseHits['current'];
  readonly measured?: MeasuredChoice | undefined;
}

function choicesOf(present: Deployment, advice: Advice): Choice[] {
  const { from, best, controllerMode } = advice;
  const choice = (name: string, release: ReleaseHits): Choice => ({
    name: `${name} ${release.version}`,
    release,
    measured: release.layout === undefined ? undefined : measurementOf(release),
  });
  const sameMode = controllerMode === 'entered' ? adviceFor(present, from, 'new-release')! : advice;
  // Files that are already edited for controller mode cannot keep their mode on a new release.
  const keepsMode = sameMode.controllerMode !== 'entered';
  const moves = [
    sameMode.best,
    ...rivalsOf(sameMode)
      .filter(({ version }) => gt(version, from))
      .slice(-1),
  ];
  const rows = [
    choice('stay on', { ...sameMode.best, ...best.current }),
    ...moves.filter(({ version }) => version !== from && keepsMode).map((one) => choice('move to', one)),
  ];
  if (controllerMode === 'kept') return [...rows, { name: `${fixedRelease} patched`, measured: patchedChoices()[0] }];
  const elected = controllerMode === 'entered' ? advice : adviceFor(present, from, 'controller-mode');
  return elected?.controllerMode === 'entered' ? [...rows, choice('controller mode on', elected.best)] : rows;
}

const counts = { Failovers: 'total', 'With loss': 'losing', Diverged: 'diverging', Unknown: 'unchecked' } as const;

function tableOf(choices: readonly Choice[]): string[] {
  // Unexplained failures qualify a comparison of builds. The names of modes leave no room for them.
  const comparesBuilds = choices.some(({ release }) => release === undefined);
  const shown = { ...counts, ...(comparesBuilds && ({ Unexplained: 'unexplained' } as const)) };
  const rows = choices.map(({ name, release, measured }) =>
    [name, release && confirmedLosses(release).length, ...Object.values(shown).map((key) => measured?.[key])].map(
      (cell) => String(cell ?? '-'),
    ),
  );
  return tableLines([['Choice', 'Loss causes', ...Object.keys(shown)], ...rows], { isRight: (column) => column > 0 });
}

/** Compares the modes on the release whose real failovers measured best. */
export function simulatedLossText(all = recordedSimulations()): string {
  const { release } = measuredChoices()[0]!;
  const compared = comparedRuns(all.filter((one) => isStock(one) && one.release === release && !one.hasTypedTopics));
  const shares = compared.map((runs) => `${runs[0]!.mode} ${lossPercent(addClusters(runs))}%`);
  return `Simulated ${release} clusters with loss: ${shares.join(', ')}.`;
}

function limitsOf(choices: readonly Choice[], { controllerMode, best }: Advice): string {
  const layouts = new Set(choices.flatMap(({ measured }) => measured?.layout ?? []));
  const isOther = best.layout !== undefined && (best.layout === null || !layouts.has(best.layout));
  const groups = Array.from(layouts, (layout) => (layout === 'pair' ? 'pairs' : 'groups of three')).join(' and ');
  const { stock, patched } = observedCauses();
  return [
    controllerMode === 'kept'
      ? `Our unofficial patches target ${stock - patched} of ${stock} observed causes.`
      : simulatedLossText(),
    ...(layouts.size === 0
      ? []
      : [
          `Failovers are lab runs of synchronous ${groups}, ${isOther ? 'unlike your files' : 'not rates'} (${controllerMode === 'kept' ? failoversPagePath : 'docs/analysis.md'}).`,
        ]),
    '"-" is not measured. --all lists the issues.',
  ].join(' ');
}
