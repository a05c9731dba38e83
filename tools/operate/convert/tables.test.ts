import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from './convert.fixture.ts';
import { chooseConfigFileCopies, writeConfigFiles } from './tables.ts';

test("a topic that only the leader has is kept, even if a follower's table is newer", (t) => {
  const folder = temporaryFolder(t);
  const topics = (perm: number, ...names: string[]) => Object.fromEntries(names.map((name) => [name, { perm }]));
  const roots = [
    { timestamp: 1, topicConfigTable: topics(4, 'Old', 'New') },
    { timestamp: 2, topicConfigTable: topics(6, 'Old') },
  ].map(({ timestamp, topicConfigTable }, i) => {
    const root = path.join(folder, `n${i}`);
    mkdirSync(path.join(root, 'config'), { recursive: true });
    const table = { dataVersion: { timestamp, counter: 1 }, topicConfigTable };
    writeFileSync(path.join(root, 'config/topics.json'), JSON.stringify(table));
    return root;
  });
  const to = path.join(folder, 'new');
  writeConfigFiles(to, chooseConfigFileCopies(roots), { progress: {}, delayProgress: {}, spentQueues: [] }, roots[0]!);
  const { topicConfigTable } = JSON.parse(readFileSync(path.join(to, 'config/topics.json'), 'utf8')) as Record<
    string,
    object
  >;
  assert.deepEqual(topicConfigTable, { New: { perm: 4 }, Old: { perm: 6 } });
});
