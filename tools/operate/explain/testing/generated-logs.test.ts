import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { SetupError } from '../../../base/errors.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { incidentJson } from '../output/json.ts';
import { findLogs } from '../input/log-files.ts';
import { FragmentMatcher } from '../diagnosis/matcher.ts';
import { readLogFiles } from '../input/read-files.ts';
import { maxLogLineLength } from '../input/read-log.ts';
import { verboseText } from './text.fixture.ts';

/** Returns the golden logs of a release, reduced to the lines that `explain` records as events. */
async function realLogs(release: string): Promise<{ name: string; lines: string[] }[]> {
  const logs = [];
  for (const log of findLogs([path.join(projectRoot, 'golden/logs', release)]).logs) {
    const evidence = await readLogFiles(findLogs([log.path]), new FragmentMatcher([]));
    const lines = readFileSync(log.path, 'utf8').split('\n');
    logs.push({ name: log.name, lines: evidence.facts.map(({ place }) => lines[place.line - 1]!) });
  }
  return logs.filter(({ lines }) => lines.length > 0);
}

const clusters = await Promise.all(['4.9.7', '5.3.3', '5.5.0'].map(realLogs));

const time = fc.constantFrom(
  '0000-01-01 00:00:00',
  '1970-01-01 00:00:00',
  '2026-02-31 25:61:61',
  '2026-12-22 16:38:15',
  '9999-12-31 23:59:59',
);
const number = fc.constantFrom('', '0', '1', '-1', '9007199254740993', '9'.repeat(400));

const damage = fc.oneof(
  time.map((other) => (line: string) => other + line.slice(other.length)),
  number.map((other) => (line: string) => line.slice(0, 19) + line.slice(19).replaceAll(/\d+/g, other)),
  number.map((other) => (line: string) => line.replace(/\d+(?=\D*$)/, other)),
  fc.nat(400).map((end) => (line: string) => line.slice(0, end)),
  fc.tuple(fc.nat(400), fc.string({ unit: 'binary' })).map(
    ([at, text]) =>
      (line: string) =>
        line.slice(0, at) + text + line.slice(at),
  ),
  fc.constantFrom<(line: string) => string>(
    () => '',
    (line) => `${line}\n${line}`,
    (line) => line.slice(11),
    (line) => line.replaceAll('broker-a', '__proto__'),
    (line) => line.padEnd(maxLogLineLength + 1, 'x'),
  ),
);

const encoding = fc.oneof(
  { weight: 12, arbitrary: fc.constant((text: string): Uint8Array => Buffer.from(text)) },
  fc.constant((text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')),
  fc.nat(2000).map((end) => (text: string) => gzipSync(text).subarray(0, end)),
  fc.uint8Array().map((bytes) => () => bytes),
);

const damagedLog = (name: string, real: readonly string[]) =>
  fc.tuple(fc.array(fc.tuple(fc.nat(real.length - 1), damage), { maxLength: 8 }), encoding).map(([damages, encode]) => {
    const lines = [...real];
    for (const [at, change] of damages) lines[at] = change(lines[at]!);
    return { name, bytes: encode(lines.join('\n')) };
  });

test('for randomly corrupted logs, explain either produces a report or throws a SetupError', async () => {
  const damagedClusters = clusters.map((logs) => fc.tuple(...logs.map(({ name, lines }) => damagedLog(name, lines))));
  let incidents = 0;
  const property = fc.property(fc.oneof(...damagedClusters), async (logs) => {
    await using folder = await temporaryFolder();
    for (const { name, bytes } of logs) {
      mkdirSync(path.dirname(path.join(folder.path, name)), { recursive: true });
      writeFileSync(path.join(folder.path, name), bytes);
    }
    try {
      const incident = await explain([folder.path]);
      assert.ok(verboseText(incident) !== '' && JSON.stringify(incidentJson(incident)) !== '');
      if (incident.groups.length > 0) incidents++;
    } catch (thrown) {
      if (!(thrown instanceof SetupError)) throw thrown;
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
  assert.ok(incidents > 30, 'the damage leaves too little to explain');
});
