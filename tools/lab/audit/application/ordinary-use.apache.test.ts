// Checks the list of requests that the audit must make against a capture of Apache's clients.
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../machine/folders.ts';
import { installApache } from '../../targets/apache-installation.ts';
import { ordinaryRequests, startApplicationServers } from './application.fixture.ts';

const program = path.join(import.meta.dirname, 'fixture/OrdinaryUse.java');

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.5.1', 'new'],
] as const)
  test(`the clients of ${version} make no request in ordinary use that the list lacks`, async () => {
    await using home = await temporaryFolder();
    await using servers = await startApplicationServers();
    const { lib } = await installApache(version, release);
    const options = [`-Duser.home=${home.path}`, '-XX:TieredStopAtLevel=1', '-cp', path.join(lib, '*')];
    const { stdout } = await execa('java', [...options, program, servers.namesrvAddresses[0]!]);
    const captured = Array.from(stdout.matchAll(/^request (.+)$/gm), ([, request]) => request!);
    assert.ok(captured.length > 10, stdout);
    assert.deepEqual(new Set(captured).difference(ordinaryRequests), new Set());
  });
