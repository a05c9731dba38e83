import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { everyRole, writeDistribution } from '../../lab/targets/dist.fixture.ts';
import { labJvmOptions } from '../../lab/targets/jvm-options.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { tunedForThroughput, withServerJvmOptions } from './java-options.ts';

const spec = { role: 'broker', folder: '/f', configFile: '/f/c', hosts: {}, dials: {}, tls: [] } as const;

test("a benchmark does not inherit the lab's limits on the compiler", () => {
  const compilerOptions = (args: readonly string[]) => args.filter((argument) => /Directives|Tiered/.test(argument));
  const { options } = labJvmOptions(spec, 'new', '17.0.15');
  assert.deepEqual(compilerOptions(options), ['-XX:CompilerDirectivesFile=/f/compiler-directives.json']);
  assert.deepEqual(compilerOptions(withServerJvmOptions([...options, '-cp', 'lib'])), ['-XX:TieredStopAtLevel=4']);
  assert.doesNotMatch(withServerJvmOptions([...options, '-cp', 'lib']).join(' '), /Threshold/);
  assert.deepEqual(compilerOptions(labJvmOptions(spec, 'new', '1.8.0_392').options), ['-XX:TieredStopAtLevel=1']);
});

test("a distribution's scripts get the same options", async () => {
  await using folder = await temporaryFolder();
  const home = writeDistribution(folder.path, { version: '5.5.1', roles: everyRole, runserver: '' });
  const { env } = tunedForThroughput(parseTargets(`dist:${home}`))
    .of('broker', 'new')
    .launch(spec);
  assert.match(env['JAVA_OPT_EXT']!, / -XX:TieredStopAtLevel=4 -Xmx1g$/);
  assert.doesNotMatch(env['JAVA_OPT_EXT']!, /Directives|Threshold/);
});
