import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parseAllProperties, readProperties } from '../../../../reference-impl/config/properties.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import {
  controllerAt,
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  replica,
} from '../../../model/cluster/snapshot.fixture.ts';
import { toConfFile, reconstructConfs } from './running-files.ts';
import { nonDefaultSettings } from './settings-lines.ts';
import type { UnreachableReason } from '../../../model/cluster/unreachable.ts';

const settingsIn = (file: string) =>
  new Map(readProperties(file, parseAllProperties).map(({ key, value }) => [key, value]));

test('the live settings of the production sample yield no findings', () => {
  const folder = path.join(projectRoot, 'configs/samples/production');
  const read = (role: string) =>
    readdirSync(folder)
      .filter((name) => name.startsWith(role))
      .map((name) => settingsIn(path.join(folder, name)));
  const running = healthySnapshot({
    namesrvs: read('namesrv').map((settings, i) => namesrvWith([], { address: `10.0.0.${i + 1}:9876`, settings })),
    controllers: read('controller').map((settings, i) => controllerAt(i, { settings })),
    brokers: read('broker').map((settings) => {
      const brokerName = settings.get('brokerName')!;
      const host = settings.get('brokerIP1')!;
      return replica(0, { address: `${host}:${settings.get('listenPort') ?? 10911}`, brokerName, settings });
    }),
  });
  const files = reconstructConfs(running);
  assert.equal(files.length, 11);
  const found = diagnose(new Deployment(files.map((file) => toConfFile(file, file.server.address, null))));
  assert.deepEqual(
    found.filter(({ about }) => about.harm !== 'release').map(({ file, text }) => `${file}: ${text}`),
    [],
  );
});

test('a server without a route from this machine is not reported as dead', () => {
  const noRoute = { kind: 'no-route', detail: 'not connected in 3000 ms' } as const;
  const toldOf = (unreachable: UnreachableReason) => {
    const running = healthySnapshot({ brokers: [replica(0, { ...stoppedServerFields, unreachable }), replica(1)] });
    return diagnose(new Deployment([], [], [], [], running)).map(({ about }) => about.consequence);
  };
  assert.match(toldOf(stoppedServerFields.unreachable).join(), /^Requests for its queues fail/);
  assert.match(toldOf(noRoute).join(), /^Programs on this machine cannot reach it/);
});

const writtenBy = path.join(import.meta.dirname, '../testing/cases/written-by');
const chosen = ['defaultTopicQueueNums', 'mappedFileSizeCommitLog', 'mappedFileSizeConsumeQueue', 'storePathRootDir'];

for (const release of ['4.9.7', '5.3.3'])
  test(`only the non-default settings of a ${release} broker are kept`, () => {
    const lines = nonDefaultSettings('broker', release, settingsIn(path.join(writtenBy, `broker-${release}.conf`)));
    const keys = lines.map(([key]) => key).filter((key) => !/^(broker\w+|listenPort|timerWheelEnable)$/.test(key));
    assert.deepEqual(keys.toSorted(), chosen);
  });
