import { scenarioOf } from '../schedule.ts';
import { type Commands, writeEvidence } from '../simulated/evidence.ts';
import type { Case } from './build-runs.ts';
import type { Cell } from './grid.ts';
import { observationOfRun } from './symptoms.ts';

const onlyCounted =
  'No check fails in this run, so both commands below can pass. Only the simulation counts broken promises.';

export function cellCase(name: string, cell: Cell, commands: Commands): Case {
  return {
    async run(runner, attempt) {
      const judged = await runner.run(cell.scheduleFor(attempt));
      return observationOfRun(judged, judged.run && cell.missedBy?.(judged.run));
    },
    async show(runner, attempt, folder) {
      const schedule = cell.scheduleFor(attempt);
      const { run, error } = await runner.run(schedule);
      const gherkin = scenarioOf(schedule, name).split('\n').slice(1);
      if (run === undefined) return [...gherkin, `With seed ${schedule.seed}: ${error}`];
      return [
        ...gherkin,
        ...(run.violations.length === 0 ? [onlyCounted] : []),
        ...writeEvidence(folder, run, commands),
      ];
    },
  };
}
