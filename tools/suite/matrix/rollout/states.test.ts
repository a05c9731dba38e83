import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stateId, statesOf } from '../../../lab/upgrade/rollout/states.ts';
import { type Visit, visitObservation } from '../../../lab/upgrade/rollout/visits.ts';
import { walkNamed } from '../../../lab/upgrade/rollout/walks.ts';
import type { Verdict } from '../../report/types.ts';
import { sample } from '../fixture/sample.ts';
import { renderMatrixHtml } from '../html.ts';
import type { MatrixWalk } from '../result.ts';
import { matrixSummary } from '../summary.ts';
import { matrixVerdict } from '../verdict.ts';
import { safeRoute, statesOfWalk } from './states.ts';
import { rolloutText } from './text.ts';

const works = { observed: 'works, but cannot fail over', wayBack: 'works', reasons: [] } as const;
const master = 'broker-a-0';
const slave = 'broker-a-1';
const both = `${slave}+${master}`;

function walked(verdict: Verdict, changes: Record<string, Partial<Visit> | null> = {}): MatrixWalk {
  const visits = [
    { ...works, state: 'start', from: null, wayBack: null },
    { ...works, state: slave, from: 'start' },
    { ...works, state: master, from: 'start' },
    { ...works, state: both, from: master },
  ];
  const observations = visits
    .filter(({ state }) => changes[state] !== null)
    .map((visit) => ({
      what: visitObservation,
      value: JSON.stringify({ ...visit, ...changes[visit.state] }),
      text: '',
      atMs: 0,
    }));
  const walk = walkNamed('asynchronous-pair');
  const states = statesOfWalk(walk, { verdict, observations });
  const entry = {
    requirement: 'CTL-UPG-01',
    source: 'played',
    seconds: 1,
    reason: null,
    evidence: 'r.html#s',
  } as const;
  return { ...entry, verdict, walk: walk.name, title: walk.title, states };
}

const verdictsOf = ({ states }: MatrixWalk) => states.map(({ verdict }) => verdict);
const matrixWith = (walk: MatrixWalk) => ({ ...sample(), lineUps: [{ ...sample().lineUps[0]!, walks: [walk] }] });

test('the states are the sets of changes that respect their order', () => {
  assert.deepEqual(statesOf(walkNamed('asynchronous-pair')).map(stateId), ['start', slave, master, both]);
  assert.equal(statesOf(walkNamed('to-controller-mode')).length, 6);
  assert.equal(statesOf(walkNamed('within-controller-mode')).length, 12);
});

test('the safe route is the one that the walk took, and the page marks it', () => {
  const walk = walked('pass');
  assert.deepEqual(
    safeRoute(walk).map(({ id }) => id),
    ['start', master, both],
  );
  const page = renderMatrixHtml(matrixWith(walk));
  assert.deepEqual(page.match(/(?<=<line class=")\w+/g), ['taken', 'route', 'untried', 'route']);
  assert.equal(page.match(/<a href="r.html#s">/g)!.length, 4);
  assert.match(matrixSummary(matrixWith(walk)), /Of 4 states of a rollout: 4 as expected\.$/);
});

test('a state without a way back fails the matrix, and the states that it kept from being tried do not pass', () => {
  const walk = walked('fail', { [both]: { wayBack: 'fails' }, [master]: { wayBack: null }, [slave]: null });
  assert.deepEqual(verdictsOf(walk), ['pass', null, 'inconclusive', 'fail']);
  assert.deepEqual(safeRoute(walk), []);
  assert.equal(matrixVerdict(matrixWith(walk)).outcome, 'failed');
  assert.deepEqual(rolloutText(matrixWith(walk).lineUps).split('\n').slice(2), [
    '  master  slave  what happened                way back',
    '  old     old    works, but cannot fail over',
    '  old     new    not reached',
    '  new     old    works, but cannot fail over  not tried  ? not confirmed',
    '  new     new    works, but cannot fail over  fails      ✕ not as expected',
  ]);
});

test('a state in which a known loss kept the walk from killing a broker is not shown as safe', () => {
  const walk = walked('pass');
  const notKilled = { observed: 'fails over, but a crash can lose data', avoided: 'some-issue' };
  const states = walk.states.map((state) => Object.assign(state, notKilled));
  assert.deepEqual(safeRoute({ ...walk, states }), []);
  assert.match(
    rolloutText(matrixWith(walk).lineUps),
    /new {4}fails over, but a crash can lose data {2}works {5}no kill: some-issue/,
  );
  assert.match(
    matrixSummary(matrixWith(walk)),
    /No broker was killed where that is known to lose messages: some-issue\./,
  );
});

test('if the final audit fails, no state of the walk is confirmed', () => {
  const walk = walked('fail');
  assert.deepEqual(verdictsOf(walk), Array(4).fill('inconclusive'));
  assert.match(matrixSummary(matrixWith(walk)), /4 without a result\. 1 rollout failed another check\./);
});
