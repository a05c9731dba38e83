import assert from 'node:assert/strict';
import { appendFileSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { execa } from 'execa';
import { formatJava } from './fixture/format-java.ts';
import { type DisposableFolder, temporaryFolder } from '../../machine/folders.ts';
import { parseOneTarget } from '../../targets/targets.ts';
import { buildSimulator, javaSources, type SimulatorBuild } from './build.ts';
import { findJdk } from './jdk.ts';
import type { ServerCommand } from './protocol.ts';
import { Simulation } from './simulation.ts';
import { skipWithoutSimulator, withLinkedJars } from './simulator.fixture.ts';
import { Simulator, SimulatorError } from './simulator.ts';

const release = parseOneTarget('apache:5.5.1');
const tool = (name: string, ...args: string[]) => execa(path.join(findJdk(), 'bin', name), args);
const probe = (name: string): ServerCommand => ({ do: 'start', main: 'org.apache.rocketmq.probe.Probe', args: [name] });

/** Gives a server a command, lets time pass, and returns all lines that the server has printed. */
type Tell = (server: string, command: ServerCommand | null, ms?: number) => Promise<string[]>;

async function run<T>(
  simulator: Simulator,
  script: (tell: Tell, simulation: Simulation) => Promise<T>,
  seed = 1,
): Promise<T> {
  await using simulation = new Simulation(simulator, seed);
  mkdirSync(path.join(simulation.folder, 'a'));
  const tell: Tell = async (server, command, ms = 1_000) => {
    appendFileSync(path.join(simulation.folder, `${server}.log`), '');
    simulation.tell({ do: 'log-to', server, file: `${server}.log` });
    if (command !== null) simulation.tell({ ...command, server });
    await simulation.clock.sleep(ms);
    if (simulation.failure !== undefined) throw simulation.failure;
    return (
      readFileSync(path.join(simulation.folder, `${server}.log`), 'utf8').match(/(?<= (?:OUT|ERROR) \S+ - ).*/g) ?? []
    );
  };
  return await script(tell, simulation);
}

describe('the simulator', { skip: await skipWithoutSimulator() }, () => {
  let folder: DisposableFolder;
  let build: SimulatorBuild;
  let simulator: Simulator;

  before(async () => {
    folder = await temporaryFolder();
    const target = await withLinkedJars(release, `${folder.path}/lib`);
    await tool('javac', '-d', `${folder.path}/classes`, path.join(import.meta.dirname, 'fixture/Probe.java'));
    await tool(
      'jar',
      '--create',
      '--date=2025-01-01T00:00:00Z',
      `--file=${target.jars}/probe.jar`,
      '-C',
      `${folder.path}/classes`,
      '.',
    );
    build = await buildSimulator(target);
    simulator = await Simulator.start(build);
  });

  after(async () => {
    await simulator[Symbol.asyncDispose]();
    await folder[Symbol.asyncDispose]();
  });

  test('keeps monitors exclusive, and lets the seed alone decide the order and the random numbers', async () => {
    const withSeed = (seed: number) => run(simulator, (tell) => tell('a', probe('threads'), 9_000), seed);
    const first = await withSeed(1);
    const other = await withSeed(2);
    const again = await withSeed(1);
    assert.deepEqual([first[0], first.length], ['true 18', 2]);
    assert.notEqual(first[1]!.split(']')[0], other[1]!.split(']')[0]);
    assert.deepEqual(again, first);
  });

  test('shares no static field or system property between servers, or across a restart', () =>
    run(simulator, async (tell) => {
      assert.deepEqual(
        [await tell('a', probe('statics')), await tell('b', probe('statics'))],
        [['11 null'], ['11 null']],
      );
      await tell('a', { do: 'kill' });
      assert.deepEqual(await tell('a', probe('statics')), ['11 null', '11 null']);
    }));

  test('advances the clock during a busy loop', () =>
    run(simulator, async (tell) => {
      assert.deepEqual([await tell('a', probe('busy'), 9_500), await tell('a', null)], [[], ['done']]);
    }));

  test('runs nothing after a kill, only hooks after SIGTERM, and everything after a pause', () =>
    run(simulator, async (tell) => {
      const outcome = (server: string, command: ServerCommand) =>
        tell(server, probe('sleeper')).then(() => tell(server, command, 20_000));
      assert.deepEqual(await outcome('a', { do: 'kill' }), []);
      assert.deepEqual(await outcome('b', { do: 'terminate' }), ['hook']);
      assert.deepEqual(await outcome('c', { do: 'pause', isPaused: true }), []);
      assert.deepEqual(await tell('c', { do: 'pause', isPaused: false }), ['finally']);
    }));

  test('loses data of any file in a power loss, unless it was forced or written back', async () => {
    const contentsAfter = (ms: number) =>
      run(simulator, async (tell, { folder: root }) => {
        for (let i = 0; i < 10; i++) writeFileSync(`${root}/a/plain${i}`, 'old');
        await tell('a', { do: 'track-disk' });
        await tell('a', probe('files'), ms);
        await tell('a', { do: 'lose-power', survivesOneIn: 3 });
        return ['plain', 'mapped', 'renamed'].map((kind) =>
          [...new Set(globSync(`${root}/a/${kind}*`).map((file) => readFileSync(file, 'latin1')))].sort(),
        );
      });
    assert.deepEqual(await contentsAfter(1_000), [['new', 'old'], ['\0', 'x'], ['x']]);
    assert.deepEqual(await contentsAfter(30_000), [['new'], ['x'], ['x']]);
  });

  for (const isSilent of [false, true])
    test(`stalls and splits traffic, and ${isSilent ? 'hides' : 'shows'} the end of the sender`, () =>
      run(simulator, async (tell, simulation) => {
        await tell('a', { do: 'track-disk' });
        await tell('b', probe('receiver'));
        simulation.tell({
          do: 'rule',
          name: 'one',
          rule: { from: 'a', holdsData: true, pieceBytesMax: 5, bytesPerSecond: 10 },
        });
        await tell('a', probe('sender'));
        assert.deepEqual(await tell('b', null), []);
        simulation.tell({ do: 'rule', name: 'one', rule: { to: 'b', pieceBytesMax: 5, bytesPerSecond: 10 } });
        const pieces = await tell('b', null, 5_000);
        assert.deepEqual([pieces.join(''), pieces.length > 1], ['abcdefghijklmnopqrstuvwxyz', true]);
        await tell('a', isSilent ? { do: 'lose-power', survivesOneIn: 0 } : { do: 'kill' });
        assert.equal((await tell('b', null)).includes('closed'), !isSilent);
      }));

  test('keeps what was forced behind a hole of a large file, and only that', () =>
    run(simulator, async (tell, { folder: root }) => {
      await tell('a', { do: 'track-disk' });
      await tell('a', probe('sparse'));
      await tell('a', { do: 'lose-power', survivesOneIn: 0 });
      const bytes = readFileSync(`${root}/a/sparse`);
      assert.deepEqual([bytes.length, bytes.indexOf('x'), bytes.indexOf('y')], [50_000_000, 30_000_000, -1]);
    }));

  test('stops a writer whose peer reads nothing', () =>
    run(simulator, async (tell) => {
      await tell('b', probe('receiver'));
      await tell('b', { do: 'pause', isPaused: true });
      assert.deepEqual(await tell('a', probe('flood')), [`${4 << 20} 0`]);
    }));

  for (const [name, stepMs, message] of [
    ['hang', 3_000, /no progress/],
    ['swallowedError', undefined, /NoSuchMethodError/],
    ['descriptorSync', undefined, /disk does not know java.io.FileDescriptor.sync/],
    ['synchronousMode', undefined, /disk does not know the file mode rwd/],
    ['synchronousOption', undefined, /disk does not know .*SYNC/],
    ['rangeForce', undefined, /disk does not know .*force/],
  ] as const)
    test(`reports its own error for ${name}`, async () => {
      await using simulator = await Simulator.start(build, stepMs);
      await assert.rejects(
        run(simulator, (tell) => tell('a', probe(name))),
        (thrown) => thrown instanceof SimulatorError && message.test(thrown.message),
      );
    });

  test('says what a build lacks', async () => {
    const target = await withLinkedJars(release, `${folder.path}/incomplete`);
    rmSync(`${target.jars}/rocketmq-store-5.5.1.jar`);
    await assert.rejects(buildSimulator(target), /does not fit the simulator[^]*missing method: .*TimerWheel\.flush/);
  });

  test('compiles without warnings, and is formatted', async () => {
    // Some of the release's jars name files and annotations that it does not contain.
    await tool(
      'javac',
      ...build.options,
      '-proc:none',
      '-Xlint:all,-path,-classfile',
      '-Werror',
      '-d',
      `${folder.path}/engine`,
      ...javaSources('engine'),
    );
    await formatJava('--dry-run', '--set-exit-if-changed');
  });
});
