// Compiles two versions of some classes, and checks what the simulator's inventories and traces say about each kind of
// change.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { buildSimulator, type SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { readInventory } from '../../../lab/host/simulated/inventory.ts';
import { findJdk } from '../../../lab/host/simulated/jdk.ts';
import { Simulation } from '../../../lab/host/simulated/simulation.ts';
import { skipWithoutSimulator, withLinkedJars } from '../../../lab/host/simulated/simulator.fixture.ts';
import { Simulator } from '../../../lab/host/simulated/simulator.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { BuildChanges } from './changes.ts';

const prefix = 'org.apache.rocketmq.sample.';

/** `[before|after]` marks each change. */
const source = `package org.apache.rocketmq.sample;
import java.util.function.*;[|\n\n]
class Body { int a() { return [1|2]; } int b() { return 3; } }
class Branch { int a(int x) { [if (x > 0) x++; x--;|if (x > 0) { x++; x--; }] return x; } }
class Handler { void a() { try { toString(); } catch ([Exception|Error] e) { } } }
class Locked { [|synchronized] void a() { } }
class Lambdas { Object a() { return [null|(Runnable) () -> { }]; } Supplier<String> b() { return () -> "b"; } }
class Pool { Object a() { return [""|"" + new String[] {${Array.from({ length: 200 }, (_, i) => `"${i}"`).join()}}]; } String b() { return "late"; } }
class Outer { private int x, y; class Inner { int a() { return [0|x]; } int b() { return y; } } }
class Helper { [|private void help() { }] }
class Overriding { [|public String toString() { return ""; }] }
class Field { [|int added;] }
class Constant { static final int MOST = [1|2]; }
class Marked { @Deprecated @com.alibaba.fastjson2.annotation.JSONField(name = ["a"|"b"]) int x; }
class Unmarked { [|static void first() { "".trim(); }] }
class Child [|extends Exception] { }
class Parameter { Parameter(int [x|y]) { } }
class Same { @com.alibaba.fastjson2.annotation.JSONField(name = "a", ordinal = 7) int x; void a() throws Exception { } }
class Cached { static final int VALUE = compute(); static int compute() { return [1|2]; } }
class State { static int count; [|static int other;] }
public class Main {
  public static void main(String... args) throws Exception {
    if (args.length == 0) return;
    switch (String.join("", args)) {
      case "cached": System.out.println(Cached.VALUE); break;
      case "direct": new Body().a(); break;
      case "reflection": Body.class.getDeclaredMethod("a").invoke(new Body()); break;
      case "unchanged": new Body().b(); break;
      case "state": State.count++; break;
    }
  }
}`;

async function buildOf(folder: string, version: 1 | 2): Promise<SimulatorBuild> {
  const run = (tool: string, ...args: string[]) => execa(path.join(findJdk(), 'bin', tool), args, { cwd: folder });
  mkdirSync(folder);
  const target = await withLinkedJars(parseOneTarget('apache:5.5.1'), `${folder}/lib`);
  writeFileSync(`${folder}/Main.java`, source.replaceAll(/\[([^[\]|]*)\|((?:\[\]|[^[\]])*)\]/g, `$${version}`));
  await run('javac', '--release', '8', '-g', '-proc:none', '-cp', 'lib/*', '-d', 'classes', 'Main.java');
  await run('jar', '--create', '--date=2025-01-01T00:00:00Z', '--file=lib/sample.jar', '-C', 'classes', '.');
  return await buildSimulator(target);
}

test('each kind of change is noticed, and affects only the runs that it can', {
  skip: await skipWithoutSimulator(),
}, async () => {
  await using folder = await temporaryFolder();
  const before = await buildOf(`${folder.path}/before`, 1);
  const after = await buildOf(`${folder.path}/after`, 2);
  const changes = new BuildChanges(readInventory(after.inventory), readInventory(before.inventory));
  const short = (names: readonly string[]) => names.map((name) => name.replace(prefix, ''));
  assert.deepEqual(changes.everywhere, []);
  assert.deepEqual(
    short(changes.declarations),
    'Child Constant Field Marked Overriding Parameter State Unmarked'.split(' '),
  );
  assert.deepEqual(short(changes.methods).sort(), [
    'Body.a',
    'Branch.a',
    'Cached.compute',
    'Child, a constructor',
    'Handler.a',
    'Helper.help',
    'Lambdas.a',
    'Lambdas.a, a lambda',
    'Locked.a',
    'Outer$Inner.a',
    'Overriding.toString',
    'Pool.a',
    'Unmarked.first',
  ]);

  const affectedAmong = async (...programs: string[]) => {
    await using simulator = await Simulator.start(before);
    const affected: string[] = [];
    for (const program of programs) {
      const simulation = new Simulation(simulator, 1);
      simulation.tell({ do: 'start', server: 'a', main: `${prefix}Main`, args: [program] });
      await simulation.clock.sleep(1_000);
      await simulation[Symbol.asyncDispose]();
      assert.equal(simulation.failure, undefined);
      if (changes.canAffect({ trace: simulator.lastTrace })) affected.push(program);
    }
    return affected;
  };
  assert.deepEqual(await affectedAmong('direct', 'unchanged', 'reflection', 'state'), [
    'direct',
    'reflection',
    'state',
  ]);
  // A class is initialized only in the first run of a JVM.
  assert.deepEqual(await affectedAmong('unchanged', 'cached', 'cached'), ['cached', 'cached']);
});
