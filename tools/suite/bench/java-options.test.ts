import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labJvm } from '../../lab/targets/jvm-options.ts';
import { withServerJvmOptions } from './java-options.ts';

test("a benchmark does not inherit the lab's limits on the compiler", () => {
  const spec = { role: 'broker', folder: '/f', configFile: '/f/c', hosts: {}, dials: {}, tls: [] } as const;
  const compilerOptions = (args: readonly string[]) => args.filter((one) => /Directives|Tiered/.test(one));
  const { options } = labJvm(spec, 'new', '17.0.15');
  assert.deepEqual(compilerOptions(options), ['-XX:CompilerDirectivesFile=/f/compiler-directives.json']);
  assert.deepEqual(compilerOptions(withServerJvmOptions([...options, '-cp', 'lib'])), ['-XX:TieredStopAtLevel=4']);
  assert.doesNotMatch(withServerJvmOptions([...options, '-cp', 'lib']).join(' '), /Threshold/);
  assert.deepEqual(compilerOptions(labJvm(spec, 'new', '1.8.0_392').options), ['-XX:TieredStopAtLevel=1']);
});
