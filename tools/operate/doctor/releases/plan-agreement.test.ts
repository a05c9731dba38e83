// The doctor cannot run a plan, so `upgraded-files.ts` predicts its changes. These tests compare the two.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { folderWith } from '../../../model/deployment/folder.fixture.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { deploymentsBeforeAndAfter } from '../../upgrade/runbook/planned-deployments.ts';
import { planForServers } from '../../upgrade/testing/planned.fixture.ts';
import { sampleServers } from '../../upgrade/testing/samples.fixture.ts';
import { broker, controller, dledgerGroup, fixedBroker, type Keys } from '../testing/cluster.fixture.ts';
import { issuesOfLaterReleases } from './compared-releases.ts';
import { standIn, textOf } from './plan-inputs.fixture.ts';
import {
  asControllerModeDeployment,
  withSettingsAdded,
  entersControllerMode,
  predictUpgradedDeployment,
} from './upgraded-files.ts';

const controllers = [0, 1, 2].map((i) => controller(i));
const accounts = { aclEnable: true };
const synchronous = (size: number, keys: Keys = {}) =>
  Array.from({ length: size }, (_, i) => fixedBroker(i, { brokerRole: i === 0 ? 'SYNC_MASTER' : 'SLAVE', ...keys }));
const elected = (keys: Keys = {}) => [0, 1, 2].map((i) => broker(i, keys));

const upgrades: readonly (readonly [plan: string, from: string, files: readonly ConfFile[]])[] = [
  ['fixed-roles', '4.9.7', synchronous(3)],
  ['fixed-roles', '5.1.4', synchronous(2)],
  ['fixed-roles-to-users', '4.9.7', synchronous(2, accounts)],
  ['dledger-one-by-one', '4.9.7', dledgerGroup()],
  ['elected-roles', '5.2.0', [...elected(), ...controllers]],
  ['elected-roles-to-users', '5.2.0', [...elected(accounts), ...controllers]],
  ['cluster-to-controller-mode', '4.9.7', [...synchronous(3), ...controllers]],
  ['cluster-to-controller-mode', '5.1.4', [...synchronous(2, { inSyncReplicas: 2 }), ...controllers]],
  ['accounts-to-controller-mode', '4.9.7', [...synchronous(2, accounts), ...controllers]],
  ['master-slave-aligned', '4.9.7', [fixedBroker(0), fixedBroker(1), ...controllers]],
  ['master-slave-by-copy', '4.9.7', [...synchronous(2), ...controllers]],
  ['dledger-with-its-data', '4.9.7', [...dledgerGroup(), ...controllers]],
  ['dledger-emptied', '4.9.7', [...dledgerGroup(), ...controllers]],
];

/** The keys of the mode and the acknowledgements, and all on which an issue or its workaround depends. */
const decidingKeys = [
  'enableControllerMode',
  'enableDLegerCommitLog',
  'inSyncReplicas',
  ...knownIssues().flatMap(({ hits, avoid }) => Object.keys({ ...hits.settings, ...avoid?.settings })),
];

/**
 * A master that waits for the whole SyncStateSet ignores `inSyncReplicas`, which an earlier stage of a plan may have
 * set.
 */
const hasEffect = (file: ConfFile, key: string) =>
  file.keys.has(key) && !(key === 'inSyncReplicas' && file.flag('allAckInSyncStateSet'));

const valuesIn = (file: ConfFile) =>
  Object.fromEntries(decidingKeys.filter((key) => hasEffect(file, key)).map((key) => [key, file.text(key)]));

/** A plan may already set the advised minimum, so both sides get it. */
function outcomeOf(deployment: Deployment, version: string) {
  const { minInSyncReplicas } = issuesOfLaterReleases(deployment, version).at(-1)!.settings;
  const advised = withSettingsAdded(deployment, deployment.brokers, minInSyncReplicas ? { minInSyncReplicas } : {});
  return advised.brokers.map(valuesIn);
}

/** Some plans need two NameServers. */
const withTwoNameServers = (file: ConfFile) => textOf(file).replace(/^namesrvAddr=.*/m, '$&;10.0.0.8:9876');

for (const [plan, from, files] of upgrades)
  for (const to of ['5.3.3', '5.5.1'])
    test(`${plan} from ${from} to ${to} leaves the predicted settings`, async () => {
      await using folder = await folderWith({
        ...Object.fromEntries(files.map((file) => [file.path, withTwoNameServers(file)])),
        'plain_acl.yml': 'accounts:\n  - { accessKey: operator, secretKey: only-for-tests, admin: true }\n',
      });
      const servers = sampleServers(['.'], { base: folder.base });
      const planned = await planForServers(servers, plan, standIn(to), standIn(from));
      const { before, after } = deploymentsBeforeAndAfter(planned);
      const inNewMode = entersControllerMode(before) ? asControllerModeDeployment(before) : before;
      assert.ok(after.brokers.length > 1);
      assert.deepEqual(outcomeOf(predictUpgradedDeployment(inNewMode, to, from).upgraded, to), outcomeOf(after, to));
    });
