import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { type ReproductionCommands, writeEvidence, writeSchedule } from '../simulated/evidence.ts';
import type { GateCase } from './build-runs.ts';
import { cellRunAsScenarioResult } from './cell-result.ts';
import type { GridCell } from './grid.ts';
import { observationOfRun } from './symptoms.ts';

const onlyCounted = 'No check fails in this run, so the commands below can pass. Only the gate counts this symptom.';

export function gateCaseForCell(name: string, cell: GridCell, commands: ReproductionCommands): GateCase {
  const replay = (attempt: number, folder: string) => {
    const schedule = cell.scheduleFor(attempt);
    const file = path.join(folder, `schedule-${schedule.seed}.json`);
    mkdirSync(folder, { recursive: true });
    writeSchedule(file, schedule);
    return commands.replay(displayPath(file));
  };
  return {
    replay,
    async run(runner, attempt) {
      const judged = await runner.run(cell.scheduleFor(attempt));
      return observationOfRun(judged, judged.run && cell.missedBy?.(judged.run));
    },
    async show(runner, attempt, folder) {
      const schedule = cell.scheduleFor(attempt);
      const { run, error } = await runner.run(schedule);
      if (run === undefined) return error!;
      const result = cellRunAsScenarioResult(name, run, folder);
      const pointers = [...(result.verdict === 'pass' ? [onlyCounted] : []), ...writeEvidence(folder, run, commands)];
      return { result, pointers, profile: schedule.profile, seed: schedule.seed };
    },
  };
}
