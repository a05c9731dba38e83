// Chooses what to run for each need in matrix/comparison/choices.yaml.
import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { type ConfigurationName, configurationNames } from './configurations.ts';
import { isSafer } from './figures.ts';
import { currentEvents, type EventRecord, recordedEvents, recordsFolder } from './records.ts';

const text = z.strictObject({ en: z.string(), zh: z.string() });
const configuration = z.enum(configurationNames);
const description = z.strictObject({ name: text, cost: text, risk: text, trial: text.nullable() });
const schema = z
  .strictObject({
    needs: z.array(z.strictObject({ need: text, candidates: z.array(configuration).min(1) })),
    choices: z.partialRecord(configuration, description),
  })
  .refine(
    ({ needs, choices }) => needs.every(({ candidates }) => candidates.every((id) => id in choices)),
    'every candidate needs an entry under "choices"',
  );

export interface Candidate extends z.output<typeof description> {
  readonly id: ConfigurationName;
  readonly simulated: readonly EventRecord[];
  readonly real: readonly EventRecord[];
}

export interface Choice {
  readonly need: z.output<typeof text>;
  readonly advised: Candidate;
  /** The candidates that the evidence cannot separate from the advised one. */
  readonly rivals: readonly Candidate[];
}

export function advisedChoices(all = recordedEvents()): Choice[] {
  const { needs, choices } = readYaml(path.join(recordsFolder, 'choices.yaml'), schema);
  const candidateOf = (id: ConfigurationName): Candidate => ({
    ...choices[id]!,
    id,
    simulated: currentEvents(id, 'simulated', all),
    real: currentEvents(id, 'namespaces', all),
  });
  return needs.map(({ need, candidates: ids }) => {
    const candidates = ids.map(candidateOf);
    const advised = candidates.find((one) => !candidates.some((other) => beats(other, one))) ?? candidates[0]!;
    return { need, advised, rivals: candidates.filter((one) => one !== advised && !beats(advised, one)) };
  });
}

const beats = (a: Candidate, b: Candidate) => isSafer([...a.simulated, ...a.real], [...b.simulated, ...b.real]);
