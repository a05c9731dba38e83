// The doctor cannot choose a plan, so `plan-gaps.ts` predicts whether one fits. These tests compare the two.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planNames, readPlan } from '../../../lab/upgrade/plan-file.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { folderWith } from '../../../model/deployment/folder.fixture.ts';
import { planFitOf } from '../../upgrade/plan/fit.ts';
import { sampleServers } from '../../upgrade/testing/samples.fixture.ts';
import {
  addresses,
  broker,
  controller,
  controllerKeys,
  dledgerBroker,
  dledgerGroup,
  file,
  fixedBroker,
  type Keys,
} from '../testing/cluster.fixture.ts';
import { adviceText } from './advice-text.ts';
import { adviceFor } from './advice.ts';
import { deploymentOnRelease } from './known-issues.ts';
import { standIn, textOf } from './plan-inputs.fixture.ts';

const controllers = [0, 1, 2].map((i) => controller(i));
const embedded = [0, 1, 2].map((i) =>
  file(`namesrv-${i}.conf`, 'namesrv', { enableControllerInNamesrv: true, ...controllerKeys(i) }),
);
const pair = (keys: Keys) => [fixedBroker(0, keys), fixedBroker(1, keys)];
const elected = (keys: Keys) => [broker(0, keys), broker(1, keys)];

const layouts: Record<string, (keys: Keys) => ConfFile[]> = {
  'one master': (keys) => [fixedBroker(0, keys)],
  'a pair': pair,
  'a pair with new controllers': (keys) => [...pair(keys), ...controllers],
  'a DLedger group': dledgerGroup,
  'a DLedger group of one': (keys) => [dledgerBroker(0, { ...keys, dLegerPeers: 'n0-10.0.1.1:40911' })],
  'a DLedger group with new controllers': (keys) => [...dledgerGroup(keys), ...controllers],
  'an elected pair': (keys) => [...elected(keys), ...controllers],
  'an elected pair with embedded controllers': (keys) => [...elected(keys), ...embedded],
  'an elected pair without the files of its controllers': elected,
  'one elected broker': (keys) => [broker(0, keys), ...controllers],
  'groups in two modes': (keys) => [
    ...dledgerGroup(keys),
    fixedBroker(3, { ...keys, brokerName: 'b', brokerId: 0, brokerRole: 'ASYNC_MASTER' }),
  ],
};

const plans = planNames()
  .map(readPlan)
  .filter((plan) => plan.goal !== undefined && upgradedRoles(plan).has('broker'));

for (const [name, filesWith] of Object.entries(layouts))
  for (const aclEnable of [false, true])
    test(`${name}, aclEnable=${aclEnable}: the advice says so exactly if no plan makes its move`, async () => {
      const files = filesWith({ aclEnable, namesrvAddr: addresses.replaceAll('9878', '9876') });
      await using folder = await folderWith(Object.fromEntries(files.map((file) => [file.path, textOf(file)])));
      const servers = sampleServers(['.'], { base: folder.base });
      const wrong = ['4.9.7', '5.1.0', '5.1.4', '5.3.3', '5.5.0'].flatMap((from) => {
        const advice = adviceFor(deploymentOnRelease(new Deployment(files), from), from)!;
        const { version, migrations } = advice.target;
        const stays = version === from && advice.controllerMode !== 'entered' && migrations.length === 0;
        const upgrade = { servers, from: standIn(from), to: standIn(version) };
        const isPossible = stays || plans.some((plan) => planFitOf(plan, upgrade).reason === null);
        return /[Nn]o plan|rehearse needs/.test(adviceText(advice)) === isPossible ? [`${from} to ${version}`] : [];
      });
      assert.deepEqual(wrong, []);
    });
