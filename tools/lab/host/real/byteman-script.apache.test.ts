import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gte } from 'semver';
import { dir } from 'tmp-promise';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import { installApache } from '../../targets/apache-installation.ts';
import { bytemanScript } from './byteman-script.ts';
import { failpoints } from '../../faults/failpoint.ts';
import { bytemanJar } from './install-failpoints.ts';
import { assertRulesMatch } from '../../faults/rule-files.ts';
import { skipWithout } from '../../machine/needs.fixture.ts';

const skip = await skipWithout('java', 'mvn');

for (const release of listedReleases().filter((release) => release === '4.9.7' || gte(release, '5.0.0')))
  test(`Byteman finds every failpoint in the jars of ${release}`, { skip }, async (t) => {
    const { lib, missing } = await installApache(release, gte(release, '5.0.0') ? 'new' : 'old');
    if (missing.includes('broker')) return t.skip(`give Maven a repository that has the broker of ${release}`);
    const folder = await dir({ unsafeCleanup: true });
    t.after(() => folder.cleanup());
    const points = failpoints.filter(({ role }) => !missing.includes(role));
    const text = bytemanScript(release, folder.path, points);
    const script = path.join(folder.path, 'rules.btm');
    writeFileSync(script, text);
    await assertRulesMatch([script], { agent: await bytemanJar(), jars: lib, title: release });
  });
