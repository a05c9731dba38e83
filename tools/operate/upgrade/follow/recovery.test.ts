import assert from 'node:assert/strict';
import { test } from 'node:test';
import { casesFolder } from '../testing/cases.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import type { OperatorAction } from './decide/action.ts';
import { wrapMessage } from './text/operator-message.ts';
import { initialProgress, progressWithDoneSteps } from './progress.ts';
import { upgradeRecordMarkdown } from './record.ts';
import { rollbackInstructions } from './decide/rollback.ts';
import { referenceOf, settlingTicks } from './simulation/hazards.fixture.ts';
import { SimulatedRun } from './simulation/run.fixture.ts';
import { type SimulatedSite, siteFor, siteOf, withOlderRunbook } from './simulation/sites.fixture.ts';

const servers = sampleServers(['two-hosts-with-accounts', 'new-controllers'], { base: casesFolder });
const orders = await siteOf(servers, 'cluster-to-controller-mode', ['4.9.7', '5.3.1']);
/** In this plan, the brokers already run 5.x when they enter controller mode, so the master is not frozen. */
const staged = await siteOf(servers, 'accounts-to-controller-mode', ['4.9.7', '5.3.3']);
const master = 'broker-a';
const slave = 'broker-a-s';

const stepOf = (verb: string, name: string, { runbook, script } = orders) =>
  script[runbook.steps.findIndex((step) => step.verb === verb && step.servers.includes(name))]!;
const forbid = stepOf('forbid writes', master);
const stopMaster = stepOf('stop', master);

/**
 * Simulates an operator who follows the instructions until `done` steps are complete. `printed` returns the output
 * after that point.
 */
function after(done: number, site: SimulatedSite = orders) {
  const run = new SimulatedRun(site, referenceOf(site), true);
  run.obeyUntil(() => run.tracker.done >= done && run.transcript.at(-1)!.includes(' > '));
  const from = run.transcript.length;
  return { run, printed: () => run.transcript.slice(from).join('\n') };
}

const summary = (action: OperatorAction) =>
  'servers' in action ? `${action.kind} ${action.servers.join()}` : action.kind;

function finish(run: SimulatedRun): void {
  run.obeyUntil();
  run.assertComplete();
}

test('a pipe in a command does not split its row of the record', () => {
  const { runbook } = orders;
  const [first] = runbook.steps;
  const steps = [{ ...first!, hand: [{ ...first!.hand[0]!, commands: ['ss | cut'] }] }];
  assert.match(upgradeRecordMarkdown({ ...runbook, steps }, { ...initialProgress, done: 1 }, ''), /`ss \\\| cut`/);
});

test('brokers that stopped with different logs are started on the old release, and then stopped again in order', () => {
  const [first, second] = staged.script.filter(({ action }) => action.verb === 'stop').slice(-2);
  const { run, printed } = after(first!.number, staged);
  run.cluster.appendOwnMessage('broker-a');
  run.poll();
  run.type(second!);
  run.idle(1);
  assert.deepEqual(run.poll().actions.map(summary), [`start ${master}`]);
  finish(run);
  assert.match(printed(), /Waiting will not help: the commit logs of broker-a differ.* never gets in sync/);
  const typed = printed().match(/(?<=^\d+ )(start .*|run \d+ \((stop|upgrade)\).*)/gm)!;
  assert.deepEqual([...new Set(typed)].slice(0, 4), [
    `run ${second!.number} (stop) on ${master}`,
    `start ${master}`,
    `start ${slave}`,
    `run ${first!.number} (stop) on ${slave}`,
  ]);
  assert.doesNotMatch(printed(), /skipped|out of order|resync/);
});

test('after a rollback, follow returns to the first step of the group, although the controllers keep their record', () => {
  const { run, printed } = after(stepOf('allow writes', master).number, withOlderRunbook(orders));
  assert.equal(run.rollBack(forbid.number, false), null);
  assert.ok(run.cluster.records.has('broker-a'));
  run.startFollow();
  assert.deepEqual(run.poll().actions.map(summary), [`run ${master}`]);
  assert.match(printed(), new RegExp(`^  broker-a: at step ${forbid.number}$`, 'm'));
  assert.match(printed(), /Do not continue: broker-a has been in controller mode before/);
  finish(run);
  assert.doesNotMatch(printed(), /SyncStateSet, so none could take over|still not met/);
});

test('a second attempt starts the slave too if the controllers can elect only that', () => {
  const { run } = after(orders.script.length, withOlderRunbook(orders));
  run.cluster.server(master).process = null;
  run.idle(settlingTicks);
  // The failover leaves only the slave in the SyncStateSet. No message is sent meanwhile, so the rollback loses none.
  const { log } = run.cluster.server(slave).store;
  run.cluster.server(master).store.log = [...log];
  run.cluster.hasTraffic = false;
  run.rollBack(forbid.number, false);
  run.cluster.hasTraffic = true;
  assert.deepEqual([...run.cluster.records.get('broker-a')!.inSync], [run.cluster.server(slave)]);
  run.startFollow();
  finish(run);
});

test('a log that grows although writes are forbidden is not blamed on a client', () => {
  const { run, printed } = after(staged.script.findLast(({ effects }) => effects.writes === 'forbids')!.number, staged);
  for (let i = 0; i < 15; i++) {
    run.cluster.appendOwnMessage('broker-a');
    run.idle(1, true);
  }
  assert.match(printed(), /still not met .* The broker itself appends delayed messages .* follow cannot tell which/);
  finish(run);
});

test('a master that restarts after its freeze is frozen again before its slave stops', () => {
  const freeze = stepOf('freeze', master);
  const { run, printed } = after(freeze.number);
  run.cluster.apply({ verb: 'stop', of: null }, run.cluster.server(master));
  run.cluster.start(run.cluster.server(master));
  finish(run);
  assert.match(printed(), new RegExp(`can append again, so step ${freeze.number} counts as undone`));
  assert.deepEqual(
    printed()
      .match(/(?<=^\d+ run \d+ \()(freeze|stop)/gm)!
      .slice(0, 2),
    ['freeze', 'stop'],
  );
});

test('the dry run, the open decisions, the preparation and the start of downtime are shown before their steps', () => {
  const run = new SimulatedRun(orders, referenceOf(orders), true);
  for (let i = 0; i < 3; i++) assert.deepEqual(run.poll().actions, [{ kind: 'prepare' }]);
  finish(run);
  const printed = run.transcript.join('\n');
  const places = [
    /No step of this runbook has been rehearsed/,
    /Open decision: Decide before you begin, for broker-a: the minimum number of copies/,
    /Preparation, before step 1:\n/,
    /> Step 1 of/,
    new RegExp(
      `Downtime begins: writes to broker-a stop with step ${forbid.number}\\. They resume with step \\d+\\. Expect .* minutes\\.\\n\\d+ > Step ${forbid.number} of`,
    ),
    new RegExp(`Reads from broker-a stop with step ${stopMaster.number}\\.`),
  ].map((pattern) => printed.search(pattern));
  assert.deepEqual(
    places,
    places.filter((place) => place >= 0).toSorted((a, b) => a - b),
  );
  assert.equal(printed.match(/Downtime begins/g)!.length, 1);
  assert.match(printed, /no new message has reached broker-a since the step/);
  assert.match(printed, /nstall the prepared copy.*\n +cp -p \S+\.next /);
});

test('--back prints the command that elects the old master on a line of its own', () => {
  const { run } = after(orders.script.length);
  const lines = rollbackInstructions(orders.runbook, run.tracker.progress).details.flatMap((detail) =>
    wrapMessage(detail, 60).split('\n'),
  );
  assert.match(
    lines.find((line) => line.includes('electMaster'))!,
    /^ {4}\S.*mqadmin electMaster -a \S+ -c \S+ -bn broker-a -b 1 \| grep \S+$/,
  );
});

test('--done accepts a broker that runs without a setting of the runbook', () => {
  const start = stepOf('start', master);
  const { run } = after(stopMaster.number);
  run.forgets = start.number - 1;
  run.obeyUntil(() => run.hasDone(start));
  run.idle(settlingTicks);
  assert.deepEqual(run.poll().actions.map(summary), [`stop ${master}`]);
  run.startFollow(progressWithDoneSteps(run.tracker.progress, start.number));
  assert.deepEqual(run.poll().actions.map(summary), [`run ${master}`]);
});

test('if master and slave have swapped, the slave is restarted first, and the group fails over once', async () => {
  const site = await siteFor('rolling-restart', { groups: 1, replicas: 2 });
  const run = new SimulatedRun(site, referenceOf(site), true);
  const { cluster } = run;
  cluster.server('broker-a-0').process = null;
  run.idle(settlingTicks);
  cluster.start(cluster.server('broker-a-0'));
  run.idle(settlingTicks);
  run.startFollow(initialProgress);
  finish(run);
  const printed = run.transcript.join('\n');
  assert.deepEqual(printed.match(/(?<=\(stop\) on ).*/g), ['broker-a-0', 'broker-a-1']);
  assert.match(printed, /broker-a-1 is now the master, unlike in the rehearsal\. broker-a-0 is restarted first/);
  assert.equal(printed.match(/Downtime begins/g)!.length, 1);
  assert.deepEqual(run.tracker.progress.events, []);
});

test('a master that fails after its start is started again with its store, although its slave has a shorter log', async () => {
  const site = await siteFor('master-slave-master-first', { groups: 1, replicas: 2 });
  const { run, printed } = after(stepOf('start', 'broker-a-0', site).number, site);
  run.type(stepOf('start', 'broker-a-1', site));
  run.cluster.server('broker-a-0').process = null;
  finish(run);
  assert.doesNotMatch(printed(), /resync broker-a-0/);
});
