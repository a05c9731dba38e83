import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { assertSettingsSupported } from './unsupported-settings.ts';
import { sampleServers } from '../testing/samples.fixture.ts';

const real = 'npm run rehearse -- conf/ --from apache:4.9.7';

test('unsupported broker settings are rejected before anything starts, with the command that uses the real releases', async () => {
  await using folder = await temporaryFolder();
  const check = (line: string, from: string, to: string, overrides: Settings = {}) => {
    for (const i of [0, 1])
      writeFileSync(
        path.join(folder.path, `b${i}.conf`),
        `brokerIP1=10.0.0.${i}\nnamesrvAddr=ns:9876\n${line}\nbrokerName=b${i}\n`,
      );
    const servers = sampleServers(['b0.conf', 'b1.conf'], { base: folder.path });
    const upgrade = { servers, from: parseOneTarget(from), to: parseOneTarget(to) };
    assertSettingsSupported(upgrade, overrides, from.startsWith('reference') ? real : null);
  };
  const line = 'storeType = defaultRocksDB';
  assert.throws(() => check(line, 'reference:old', 'reference:new'), {
    name: 'SetupError',
    message:
      /^b0\.conf:3 storeType = defaultRocksDB \(in this file and 1 more\): The reference server .*\.\n.*\n .*apache:4\.9\.7$/,
  });
  check(line, 'reference:old', 'reference:new', { storeType: 'default' });
  check(line, '4.9.7', '5.3.3');
});
