// fixture/<name>.json.br: a `SavedRun` as JSON, compressed with Brotli. To record some again: node <this file> scenario
// search
import path from 'node:path';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import assert from 'node:assert/strict';
import { brotliCompressSync, brotliDecompressSync, gunzipSync, gzipSync } from 'node:zlib';
import type { History } from '../../../lab/judge/judge.ts';
import type { RunReport, ScenarioResult } from '../../report/types.ts';
import { commandLines, lastingCase, runCommand, simulatedReplay } from './commands.fixture.ts';
import { historyFileName, readHistory } from '../../../lab/run/history-file.ts';
import { readRecording, recordingFiles, restore } from '../../conformance/fixture/recording.ts';
import { retryingConsumerPhrase } from '../../campaign/simulated/vocabulary.ts';
import { scheduleAsScenario } from '../../campaign/schedule.ts';
import { scheduleOfCases } from '../../campaign/run-schedules.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';

/** A run that passed. */
export interface HealthyRun {
  /** Absent if the command runs no scenario. */
  readonly result?: ScenarioResult;
  /** One for each of its clusters. */
  readonly histories: readonly History[];
}

interface SavedRun extends Pick<HealthyRun, 'result'> {
  readonly histories: readonly { readonly acknowledged: readonly string[]; readonly lines: string }[];
}

const fileOf = (name: string) => path.join(import.meta.dirname, 'fixture', `${name}.json.br`);

/** @param name of a recording here, or in `golden/verdicts` */
export function readRun(name: string, scratch: string): HealthyRun {
  if (recordingFiles().has(name)) {
    const recording = readRecording(name);
    return { result: recording.result, histories: [readHistory(restore(recording, path.join(scratch, name)))] };
  }
  const { result, histories } = JSON.parse(brotliDecompressSync(readFileSync(fileOf(name))).toString()) as SavedRun;
  return {
    result,
    histories: histories.map(({ acknowledged, lines }) => {
      writeFileSync(path.join(scratch, historyFileName), gzipSync(lines, { level: 0 }));
      return { acknowledged: new Set(acknowledged), readings: readHistory(scratch).readings };
    }),
  };
}

function saveRun(name: string, runFolder: string): void {
  const found = (file: string) =>
    globSync(`**/${file}`, { cwd: runFolder })
      .sort()
      .map((relative) => path.join(runFolder, relative));
  const [result] = found('report.json').flatMap(
    (file) => (JSON.parse(readFileSync(file, 'utf8')) as RunReport).scenarios,
  );
  const histories = found(historyFileName).map((file) => ({
    acknowledged: [...readHistory(path.dirname(file)).acknowledged],
    lines: gunzipSync(readFileSync(file)).toString(),
  }));
  const saved: SavedRun = { result: result && { ...result, uri: `${name}.feature`, evidence: null }, histories };
  writeFileSync(fileOf(name), brotliCompressSync(JSON.stringify(saved)));
}

/** A search deletes the evidence of a schedule that passes, so its scenario is run directly. */
function argumentsOf(name: string, scratch: string): readonly string[] {
  if (name === 'simulated') return [...simulatedReplay, '--target', '5.5.1'];
  if (!name.startsWith('search')) return commandLines[name as keyof typeof commandLines];
  const file = path.join(scratch, 'search.feature');
  const schedule = scheduleOfCases([lastingCase]);
  const withRetries = {
    ...schedule,
    workload: undefined,
    pending: retryingConsumerPhrase,
    actions: schedule.actions.slice(1, -1),
  };
  writeFileSync(
    file,
    `Feature: Search\n${scheduleAsScenario(name === 'search' ? schedule : withRetries, 'a schedule')}\n`,
  );
  return ['conformance', file, '--no-confirm', '--no-endings'];
}

for (const name of import.meta.main ? process.argv.slice(2) : []) {
  await using output = await temporaryFolder();
  const { exitCode, all } = await runCommand(argumentsOf(name, output.path), output.path);
  assert.equal(exitCode, 0, all);
  saveRun(name, path.join(output.path, 'run'));
}
