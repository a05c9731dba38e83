import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { extractPathsFromOptions } from './paths-in-options.ts';

test('paths after the values of a variadic option are recovered as arguments', () => {
  const options = {
    version: ['5.3.3', 'broker=4.9.7', 'configs/samples'],
    host: ['configs/a.conf=mq-1', 'nowhere/', 'package.json'],
    probe: ['10912', 'mq-1:10912'],
  };
  assert.deepEqual(extractPathsFromOptions(options, ['version', 'host', 'probe'], projectRoot), [
    'configs/samples',
    'nowhere/',
    'package.json',
  ]);
  assert.deepEqual(options, {
    version: ['5.3.3', 'broker=4.9.7'],
    host: ['configs/a.conf=mq-1'],
    probe: ['10912', 'mq-1:10912'],
  });
});
