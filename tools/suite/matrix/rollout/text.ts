import { tableLines } from '../../../base/text/table.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { isHarmful, stateText } from '../../../lab/upgrade/rollout/states.ts';
import { verdictWords } from '../../report/verdicts.ts';
import { columnHeadingLines } from '../grid.ts';
import type { MatrixLineUp, MatrixState, MatrixWalk } from '../result.ts';
import { allWalks, observedStateText, wayBackText } from './states.ts';

const wasWalked = ({ states }: MatrixWalk): boolean => states.some(({ observed }) => observed !== null);

/** A table for each walk of each line-up, with a row for each state. */
export function rolloutText(lineUps: readonly MatrixLineUp[]): string {
  const sections = lineUps.flatMap((lineUp) => {
    const walks = allWalks([lineUp]).filter(wasWalked);
    if (walks.length === 0) return [];
    return [`States of a rollout, ${columnHeadingLines(lineUp).join(', ')}`, ...walks.flatMap(walkLines)].join('\n');
  });
  return sections.join('\n\n');
}

function walkLines({ title, states }: MatrixWalk): string[] {
  const heading = [...Object.keys(states[0]!.parts), 'what happened', 'way back'];
  const rows = states.map((state) => [
    ...Object.values(state.parts),
    observedStateText(state),
    wayBackText(state),
    remarkOn(state),
  ]);
  return [title, ...tableLines([heading, ...rows], { indent: '  ' })];
}

function remarkOn({ verdict, avoided }: MatrixState): string {
  if (verdict === 'fail') return '✕ not as expected';
  if (verdict === 'inconclusive') return '? not confirmed';
  return avoided === undefined ? '' : `no kill: ${avoided}`;
}

export function walksNotPassed(lineUp: MatrixLineUp): MatrixWalk[] {
  return allWalks([lineUp]).filter(({ verdict }) => verdict !== null && verdict !== 'pass');
}

/** Says why a walk did not pass: by its faulty states if it has any, and otherwise by its scenario's failure. */
export function walkReasons({ states, reason }: MatrixWalk): string[] {
  const stateReason = ({ parts, expected, reasons }: MatrixState) =>
    [`[${stateText(parts)}] Expected: ${expected}, with a way back.`, ...reasons].join(' ');
  const faulty = states.filter(({ verdict }) => verdict === 'fail');
  return faulty.length > 0 ? faulty.map(stateReason) : [reason ?? ''];
}

export function walkFailureText(walk: MatrixWalk, lineUpTitle: string): string {
  const heading = `${verdictWords[walk.verdict!].toUpperCase()}  ${walk.title} (${lineUpTitle})`;
  return [heading, ...walkReasons(walk).map((line) => `  ${line}`)].join('\n');
}

/** The sentences that summarize the walks. There are none if no walk ran. */
export function rolloutSentences(lineUps: readonly MatrixLineUp[]): string[] {
  const walks = allWalks(lineUps).filter(({ verdict }) => verdict !== null && verdict !== 'unsupported');
  if (walks.length === 0) return [];
  const states = allWalks(lineUps).flatMap((walk) => walk.states);
  const { pass = [], fail = [] } = Object.groupBy(states, ({ verdict }) => verdict ?? 'none');
  const harmful = pass.filter(({ observed }) => isHarmful(observed!)).length;
  const open = states.length - pass.length - fail.length;
  const issues = new Set(walks.flatMap(({ outcome, knownIssues = [] }) => (outcome === 'failed' ? knownIssues : [])));
  const otherFailures = walks.filter(
    (walk) => walk.verdict === 'fail' && walk.states.every(({ verdict }) => verdict !== 'fail'),
  );
  const avoided = new Set(states.flatMap((state) => state.avoided ?? []));
  const counts = [
    `${pass.length} as expected${harmful === 0 ? '' : ` (${harmful} harmful)`}`,
    fail.length > 0 && `${fail.length} not as expected`,
    open > 0 && `${open} without a result`,
  ];
  return [
    `Of ${countWithNoun(states.length, 'state')} of a rollout: ${counts.filter(Boolean).join(', ')}.`,
    otherFailures.length > 0 && `${countWithNoun(otherFailures.length, 'rollout')} failed another check.`,
    avoided.size > 0 && `No broker was killed where that is known to lose messages: ${[...avoided].join(', ')}.`,
    issues.size > 0 && `Known issues in rollouts: ${[...issues].join(', ')}.`,
  ].filter((sentence) => sentence !== false);
}
