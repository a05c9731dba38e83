import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { startCommand } from '../../../base/command.fixture.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { writeFiles } from '../../../operate/upgrade/testing/containers.fixture.ts';
import { nightSite } from '../../../operate/upgrade/testing/night-site.fixture.ts';
import { dryRunIn } from '../../upgrade/dry-run-command.fixture.ts';
import { runInProcess } from '../in-process.fixture.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';

const releases = ['--from', '4.9.7', '--to', '5.5.1'];
const examplePlan = readFileSync(path.join(projectRoot, 'examples/controller-mode-plan.yaml'), 'utf8');
const slavesFirst = examplePlan.replace('  - freeze: master\n', '').replace('start: master', 'start: slaves');
const withCommas = examplePlan.replace('{controllers}', 'ns1:9878,ns2:9878,ns3:9878');
const sample = (file: string) => path.join(projectRoot, 'configs/samples', file);
const pairWithController = ['production-4.9/broker-a-0.conf', 'production-4.9/broker-a-1.conf']
  .concat([1, 2, 3].map((n) => `production/controller-${n}.conf`))
  .map(sample);

const resultsIn = (folder: string) => path.join(folder, 'results/run');

function outputsOf(folder: string, run: { exitCode?: number | undefined; stdout: string; stderr: string }): Outputs {
  const results = resultsIn(folder);
  assert.notEqual(run.stdout, '', run.stderr);
  const json = JSON.parse(run.stdout) as { outcome: string };
  if (json.outcome === 'failed') {
    assert.deepEqual(
      ['window.html', 'window.md', 'hosts'].filter((name) => existsSync(path.join(results, name))),
      [],
    );
  }
  const page = readFileSync(path.join(results, 'runbook.html'), 'utf8');
  return { exitCode: run.exitCode, terminal: run.stderr, json, page };
}

async function dryRun(folder: string, args: readonly string[], plan?: string): Promise<Outputs> {
  writeFiles(path.join(folder, 'site'), nightSite());
  const hosts = ['ns1', 'ns2'].map((host) => `site/${host}/namesrv.conf=${host}`);
  if (plan !== undefined) writeFileSync(path.join(folder, 'plan.yaml'), plan);
  const all = ['site', ...args, ...(plan === undefined ? [] : ['--plan', 'plan.yaml']), '--host', ...hosts];
  return outputsOf(folder, await dryRunIn(folder, [...all, '--json']));
}

/** Repeats a dry run, and accepts every decision and risk that it has listed. */
async function settledDryRun(folder: string): Promise<Outputs> {
  const { terminal } = await dryRun(folder, releases);
  const entries = terminal.match(/^- \{ finding: .*/gm)!.join('\n');
  writeFileSync(path.join(folder, 'accept.yaml'), entries.replaceAll('""', 'agreed'));
  return await dryRun(folder, [...releases, '--accept', 'accept.yaml']);
}

async function rehearsal(folder: string, args: readonly string[]): Promise<Outputs> {
  const command = ['tools/cli/rehearse.ts', ...args, '--from', 'reference:old', '--name', 'run', '--json'];
  const env = { SWITCHLAB_OUTPUT: path.join(folder, 'results') };
  return outputsOf(folder, await startCommand(command, { env, expectsInconclusive: true }));
}

async function follow(folder: string, args: readonly string[]): Promise<Outputs> {
  const { exitCode, stdout, stderr } = await runInProcess('follow.ts', [resultsIn(folder), ...args], folder);
  const record = path.join(resultsIn(folder), 'record.md');
  return { exitCode, terminal: stdout + stderr, ...(existsSync(record) && { page: readFileSync(record, 'utf8') }) };
}

function stepCount(folder: string): string {
  const { steps } = JSON.parse(readFileSync(path.join(resultsIn(folder), 'steps.json'), 'utf8')) as { steps: [] };
  return String(steps.length);
}

/** The rows that use this address end before their first request. */
const live = ['--live', '127.0.0.1:9876'];

export const upgradeCases: readonly VerdictCase[] = [
  {
    command: 'rehearse',
    when: 'a dry run finds nothing open',
    outcome: 'passed',
    says: /The plan is sound/,
    run: settledDryRun,
  },
  {
    command: 'rehearse',
    when: 'a sound dry run has open decisions',
    outcome: 'passed',
    says: /The plan is sound[^]*Settle the/,
    async run(folder) {
      const sample = path.join(projectRoot, 'configs/samples/production-4.9');
      return outputsOf(folder, await dryRunIn(folder, [sample, ...releases, '--json']));
    },
  },
  {
    command: 'rehearse',
    when: 'nothing names the present release',
    outcome: 'undecided',
    says: /Not ready yet/,
    run: (folder) => dryRun(folder, ['--to', '5.5.1']),
  },
  {
    command: 'rehearse',
    when: 'the order of the steps is harmful',
    outcome: 'failed',
    says: /Do not go ahead: the order of the steps can do harm/,
    run: (folder) => dryRun(folder, releases, slavesFirst),
  },
  {
    command: 'rehearse',
    when: 'the brokers could not come online',
    outcome: 'failed',
    says: /Do not go ahead: with these files[^]*the broker never comes online/,
    run: (folder) => dryRun(folder, releases, withCommas),
  },
  {
    command: 'rehearse',
    when: 'the steps work, but only on the reference server',
    outcome: 'undecided',
    says: /Not ready yet[^]*Rehearse all steps on Apache/,
    isSlow: true,
    run: (folder) => rehearsal(folder, [...pairWithController, '--plan', 'master-slave-aligned', '--no-failover']),
  },
  {
    command: 'rehearse',
    when: 'the steps lose messages',
    outcome: 'failed',
    says: /Do not go ahead: the rehearsal failed/,
    isSlow: true,
    run: (folder) =>
      rehearsal(folder, [...pairWithController, '--plan', 'master-slave-slave-first', '--show-the-loss']),
  },
  {
    command: 'rehearse',
    when: 'a failover loses messages, as the settings allow',
    outcome: 'failed',
    says: /Do not go ahead: the steps passed, but a trial failover lost/,
    isSlow: true,
    async run(folder) {
      const master = path.join(folder, 'broker-a-0.conf');
      writeFileSync(master, readFileSync(pairWithController[0]!, 'utf8').replaceAll(/\bSYNC_MASTER/g, 'ASYNC_MASTER'));
      const args = [master, ...pairWithController.slice(1), '--plan', 'master-slave-aligned', '--no-way-back'];
      return await rehearsal(folder, [...args, '--configure', 'allAckInSyncStateSet=false']);
    },
  },
  {
    command: 'follow',
    when: 'all steps are done',
    outcome: 'passed',
    says: /All \d+ steps are done/,
    async run(folder) {
      await dryRun(folder, releases);
      return await follow(folder, [...live, '--done', stepCount(folder)]);
    },
  },
  {
    command: 'follow',
    when: 'the plan is harmful',
    outcome: 'failed',
    says: /follow refuses this runbook\. Do not go ahead/,
    async run(folder) {
      await dryRun(folder, releases, slavesFirst);
      return await follow(folder, [...live, '--done', stepCount(folder)]);
    },
  },
  {
    command: 'follow --back',
    when: 'it prints the rollback of recorded steps',
    outcome: 'passed',
    says: /The rollback from the recorded position is above/,
    async run(folder) {
      await dryRun(folder, releases);
      return await follow(folder, ['--back', '--done', '3']);
    },
  },
  {
    command: 'follow --back',
    when: 'no step is recorded',
    outcome: 'undecided',
    says: /No completed step is recorded/,
    async run(folder) {
      await dryRun(folder, releases);
      return await follow(folder, ['--back']);
    },
  },
  {
    command: 'follow --back',
    when: 'the upgrade is past its point of no return',
    outcome: 'failed',
    says: /Rollback is not possible after step/,
    async run(folder) {
      await dryRun(
        folder,
        releases,
        examplePlan.replace('- start: slaves', '- { start: slaves, noReturn: Too late. }'),
      );
      return await follow(folder, ['--back', '--done', stepCount(folder)]);
    },
  },
];
