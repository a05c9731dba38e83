// Each case resumes a stored campaign with no time left, so the command judges the journal without starting a cluster.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { lockCampaignFolder } from '../../../lab/machine/held-folder.ts';
import { addMeasuredCluster } from '../../../suite/campaign/failovers/journal.ts';
import type { FailoverMeasurement } from '../../../suite/campaign/failovers/measurements.ts';
import { CampaignJournal, type JournalEntry } from '../../../suite/campaign/journal.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';
import { casesOf, inChild } from './outputs.fixture.ts';

const issue = 'lone-master-acknowledges';
const excused = ['--known-failing', 'known-failing.txt'];
const campaignIn = (folder: string) => path.join(folder, 'out/stored');

async function createCampaignFolder(folder: string): Promise<void> {
  await using _held = await lockCampaignFolder(campaignIn(folder));
}

function resume(folder: string, args: readonly string[]): Promise<Outputs> {
  writeFileSync(path.join(folder, 'known-failing.txt'), `${issue}\n`);
  return inChild(folder, ['campaign', '--output', 'out', '--name', 'stored', '--for', '0s', ...args]);
}

async function search(folder: string, result: Partial<JournalEntry> | null, ...args: string[]): Promise<Outputs> {
  const schedule = { group: 'a group under one controller', settings: {}, actions: [] };
  const passed = {
    schedule,
    verdict: 'pass',
    cause: null,
    masters: [],
    faults: 1,
    cases: [],
    startedMs: 0,
    endedMs: 1,
  };
  if (result !== null) new CampaignJournal(campaignIn(folder)).append({ ...passed, ...result });
  const outputs = await resume(folder, args);
  return { ...outputs, page: readFileSync(path.join(campaignIn(folder), 'outcome.txt'), 'utf8') };
}

const knownLoss = {
  verdict: 'deviates',
  cause: { text: issue, isKnown: true },
  knownIssues: [issue],
  loss: 'yes',
} as const;
const allowedLoss = { allowed: 48, allowedAfter: { failover: 48 } };

const searchCases = casesOf('campaign', [
  {
    when: "only the lab's own settings lost messages",
    outcome: 'passed',
    says: /^Result: 1 schedule run: 0 violations found\.$/m,
    isSlow: true,
    run: (folder) => search(folder, allowedLoss),
  },
  {
    when: 'the user has excused a known issue',
    outcome: 'passed',
    says: /^Result: 1 schedule run: 0 violations found\.$/m,
    run: (folder) => search(folder, knownLoss, ...excused),
  },
  {
    when: 'a known issue lost messages',
    outcome: 'failed',
    says: /^Result: .*Failed by known issues .*lone-master-acknowledges/m,
    run: (folder) => search(folder, knownLoss),
  },
  {
    when: "the user's settings lost messages",
    outcome: 'failed',
    says: /^Result: .*Your settings lost 48 acknowledged messages\./m,
    run: (folder) => search(folder, allowedLoss, '--conf', path.join(projectRoot, 'configs/samples/production')),
  },
  {
    when: 'a folder of an earlier version has violations',
    outcome: 'failed',
    says: /^Result: .* [1-9]\d* violations? found\./m,
    isSlow: true,
    run(folder) {
      cpSync(path.join(projectRoot, 'tools/suite/campaign/fixture/released'), campaignIn(folder), { recursive: true });
      return search(folder, null);
    },
  },
  {
    when: 'no schedule has ended',
    outcome: 'undecided',
    says: /^Result: .*The search is inconclusive\./m,
    isSlow: true,
    run: (folder) => search(folder, null),
  },
]);

async function measure(folder: string, result: Partial<FailoverMeasurement>, ...args: string[]): Promise<Outputs> {
  const longLived = { ordinal: 1, hasTypedTopics: true, lostTopics: 0, oneCopy: 0 };
  const event = { layout: 'pair', failure: 'master killed', lost: 0, allowed: 0, stopped: 1000, longLived } as const;
  await createCampaignFolder(folder);
  addMeasuredCluster(campaignIn(folder), {
    started: '2027-01-05T00:00:00.000Z',
    origin: { target: 'reference', profile: 'documented', seed: 1 },
    events: [{ ...event, ...result }],
  });
  return resume(folder, ['--failovers', 'pair', '--row', 'master killed', '--events', '1', ...args]);
}

const failoverCases = casesOf('campaign --failovers', [
  {
    when: 'the user has excused the known issue of a loss',
    outcome: 'passed',
    says: /^Result: The measurement is complete\. The table has its losses and outages\.$/m,
    isSlow: true,
    run: (folder) => measure(folder, { lost: 48, issues: [issue] }, ...excused),
  },
  {
    when: 'a known issue lost messages',
    outcome: 'failed',
    says: /^Result: .*Failed by known issues .*lone-master-acknowledges/m,
    run: (folder) => measure(folder, { lost: 48, issues: [issue] }),
  },
  {
    when: 'nothing explains a loss',
    outcome: 'failed',
    says: /^Result: .*1 event failed/m,
    isSlow: true,
    run: (folder) => measure(folder, { lost: 48 }),
  },
  {
    when: 'an event has no result',
    outcome: 'undecided',
    says: /^Result: The measurement is incomplete\./m,
    isSlow: true,
    run: (folder) => measure(folder, { lost: 'unknown' }),
  },
]);

export const campaignCases: readonly VerdictCase[] = [...searchCases, ...failoverCases];
