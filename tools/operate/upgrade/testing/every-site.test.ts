import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { RehearseArguments } from '../rehearsal/request.ts';
import { dryRun, dryRunOf, outputsWith } from './dry-run.fixture.ts';
import { embeddedControllers } from './windows.fixture.ts';

const elected = { from: 'reference:new', goal: 'restart' };

/** The `rehearse` options for each site. A site that is not listed gets a rolling restart. */
const asked: Readonly<Record<string, Partial<RehearseArguments>>> = {
  'configs/samples/production-4.9': { goal: 'new-release' },
  'configs/samples/systemd-4.9': { add: [embeddedControllers] },
  'golden/acl/samples/acl1-4.9.7': { goal: 'access-control' },
};

const inProject = (pattern: string) => globSync(pattern, { cwd: projectRoot }).toSorted();
const sites = [
  inProject('configs/samples/*.conf'),
  ...[...inProject('configs/samples/*/'), ...inProject('golden/*/samples/*/')]
    .filter((folder) => !embeddedControllers.endsWith(folder))
    .map((folder) => [folder]),
];

test('the samples and golden sites are found', () => {
  for (const site of [...Object.keys(asked), 'golden/acl/samples/tls-5.3.3']) assert.ok(sites.flat().includes(site));
});

for (const paths of sites)
  test(`a dry run of ${paths.join(' ')} writes a runbook and leaves no temporary file`, async () => {
    const { written } = await dryRun(
      paths.map((name) => path.join(projectRoot, name)),
      asked[paths[0]!] ?? elected,
    );
    assert.match(String(written.get('window.md')), /Stop /);
    assert.deepEqual(
      [...written.keys()].filter((name) => name.startsWith('site-')),
      [],
    );
  });

test('a dry run accepts a start script with TLS options, and its key password appears in no output', async () => {
  const run = await dryRunOf(
    {
      'broker.conf': 'brokerName=a\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.9:9876\n',
      'start.sh':
        'export JAVA_OPT_EXT=-Dtls.server.keyPassword=EXAMPLE\nsh /opt/mq/bin/mqbroker -c /etc/broker.conf &\n',
    },
    { plan: 'fixed-roles' },
  );
  assert.deepEqual(outputsWith(run, 'EXAMPLE'), []);
});
