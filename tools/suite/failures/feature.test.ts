import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTopology } from '../../lab/settings/topology.ts';
import { failureCases } from './cases.ts';
import { failureCasesFeature } from './feature.ts';

for (const role of ['master', 'slave'])
  test(`the host of the ${role} has the leading controller at the moment when it is lost`, () => {
    const cases = failureCases(readTopology('shared-hosts'));
    const feature = failureCasesFeature(cases.filter(({ title }) => title === `host mq-1 lost (controller, ${role})`));
    assert.match(feature, /And the leading controller is on host "mq-1"\n +When host "mq-1" is lost/);
  });
