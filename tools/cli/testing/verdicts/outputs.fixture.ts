import assert from 'node:assert/strict';
import { startCommand } from '../../../base/command.fixture.ts';
import { runInProcess } from '../in-process.fixture.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';

export type CommandCase = Omit<VerdictCase, 'command'>;

export function casesOf(command: string, cases: readonly CommandCase[]): VerdictCase[] {
  return cases.map((row) => ({ command, ...row }));
}

/** Runs a command twice, because its `--json` replaces the text. */
export async function withAndWithoutJson(script: string, args: readonly string[]): Promise<Outputs> {
  const text = await runInProcess(script, args);
  const json = await runInProcess(script, [...args, '--json']);
  assert.equal(json.exitCode, text.exitCode, json.stderr);
  return {
    exitCode: text.exitCode,
    terminal: `${text.stdout}\n${text.stderr}`,
    json: JSON.parse(json.stdout) as Outputs['json'],
  };
}

export async function inProcess(script: string, args: readonly string[]): Promise<Outputs> {
  const { exitCode, stdout, stderr } = await runInProcess(script, args);
  return { exitCode, terminal: `${stdout}\n${stderr}` };
}

/** Starts a command in a process of its own, which writes its results and its state below `folder`. */
export function startIn(folder: string, args: readonly string[]): ReturnType<typeof startCommand> {
  const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
  return startCommand(['tools/cli/switchlab.ts', ...args], { env, expectsInconclusive: true });
}

export async function inChild(folder: string, args: readonly string[]): Promise<Outputs> {
  const { exitCode, all } = await startIn(folder, args);
  return { exitCode, terminal: all };
}

/** Like `withAndWithoutJson`, for a command that starts servers. */
export async function inChildWithJson(folder: string, args: readonly string[]): Promise<Outputs> {
  const outputs = await inChild(folder, args);
  const { exitCode, stdout, all } = await startIn(folder, [...args, '--json']);
  assert.equal(exitCode, outputs.exitCode, all);
  return { ...outputs, json: JSON.parse(stdout) as Outputs['json'] };
}
