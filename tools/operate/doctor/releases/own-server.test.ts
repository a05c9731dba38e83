import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { settingsIgnoredByOwnServer } from './own-server.ts';

const broker = (version: string, settings: Readonly<Record<string, string>>) => {
  const pairs = Object.entries(settings).map(([key, value], i) => ({ key, value, line: i + 1 }));
  return new ConfFile({ path: 'b.conf', role: 'broker', version, versionGiven: true, host: null, pairs });
};

test('settings that the reference server ignores are listed with their location, but not their value', () => {
  const file = broker('5.3.3', {
    brokerName: 'a',
    transientStorePoolEnable: 'true',
    sendMessageThreadPoolNums: '3',
    // Not listed: these values match the server's behaviour or the default.
    brokerFastFailureEnable: 'false',
    messageStorePlugIn: '',
    metricsGrpcExporterHeader: 'key:hunter2',
    authenticationEnabled: 'true',
  });
  assert.deepEqual(settingsIgnoredByOwnServer([file, file]), [
    'transientStorePoolEnable (b.conf:2): it writes through the page cache',
    'metricsGrpcExporterHeader (b.conf:6): it exports no metrics',
  ]);
});

test('keys that the release does not support are not listed as ignored', () => {
  assert.deepEqual(
    settingsIgnoredByOwnServer([broker('4.9.7', { enableCompaction: 'true', coldDataFlowControlEnable: 'true' })]),
    [],
  );
});

test('a known issue that the reference server avoids names the source files that do so', () => {
  const avoided = knownIssues().filter(({ ownServer }) => ownServer !== undefined);
  const namesFiles = (text: string) => {
    const files = text.match(/reference-impl\/\S+\.ts/g) ?? [];
    return files.length > 0 && files.every((file) => existsSync(path.join(projectRoot, file)));
  };
  assert.ok(avoided.length > 50);
  assert.deepEqual(
    avoided.filter(({ ownServer }) => !namesFiles(ownServer!)).map(({ id }) => id),
    [],
  );
});
