import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { referenceTarget } from '../../targets/reference.ts';
import { prepareClusterSite } from '../scenarios/cluster-site.ts';
import { parsePlan, readPlan } from '../plan-file.ts';
import { expandPlanToScript } from '../script/script.ts';
import { parseAdminCall, runAdminCall } from './admin-call.ts';
import { localizeSetting } from './local-values.ts';

test('a plan reaches no address outside the copy', async () => {
  let connections = 0;
  await using listener = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const foreign = `127.0.0.1:${(listener.address() as AddressInfo).port}`;
  await using folder = await temporaryFolder();
  await using prepared = await prepareClusterSite({
    plan: readPlan('fixed-roles'),
    shape: { namesrvs: 1, controllers: 0, groups: 1, replicas: 1 },
    from: referenceTarget('old'),
    to: referenceTarget('new'),
    cluster: { profile: readProfile('tuned'), seed: 1, evidenceFolder: folder.path },
  });
  const { site } = prepared;
  for (const step of [
    `mqadmin: brokerStatus -b ${foreign}`,
    `mqadmin: brokerStatus --brokerAddr=${foreign}`,
    `mqadmin: clusterList -n '{namesrvs};${foreign}'`,
    `run: mqadmin getControllerMetaData -a${foreign}`,
    `mqadmin: updateBrokerConfig -b {address} -k namesrvAddr -v ${foreign}`,
    `{ set: { haMasterAddress: '${foreign}' }, on: master }`,
    `{ set: { pluginServer: '${foreign}' }, on: master }`,
    `mqadmin: queryMsgById -t T -i 7F000001${Number(foreign.split(':')[1]).toString(16).padStart(8, '0')}${'0'.repeat(16)}`,
    `{ pause: 1s, rollback: { mqadmin: 'clusterList -n ${foreign}' } }`,
  ]) {
    const expand = () =>
      expandPlanToScript(parsePlan('x', `steps:\n  - ${step}`), site, new Map([['broker-a', site.brokers[0]!]]));
    assert.throws(expand, /x\.yaml:2 127\.0\.0\.1:\d+ is not a server in your files/, step);
  }
  // An address that the plan does not show, such as one from a response, is refused at the connection.
  await assert.rejects(runAdminCall(parseAdminCall(['brokerStatus', '-b', foreign])!, site));
  assert.equal(connections, 0);
  assert.equal(
    localizeSetting('storePathEpochFile', '/data/epochs', site, { home: '/copy' }),
    '/copy/files/data/epochs',
  );
});
