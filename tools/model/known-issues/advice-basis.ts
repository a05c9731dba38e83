// Advice to change a setting says what it rests on: real runs without and with the setting, or only Apache's source.
// tools/suite/published/workarounds.test.ts checks every trial against the published results.
import path from 'node:path';
import { z } from 'zod';
import { assert } from '../../../reference-impl/base/assert.ts';
import { text } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { t } from '../../base/text/language.ts';

export type AdviceBasis = 'proved' | 'source';

const trial = z.strictObject({
  settings: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  /** The scenario that shows the harm without the settings. */
  without: text,
  /** The step of `without` that asserts the harm. If absent, a result of that scenario must have lost messages. */
  harmStep: text.optional(),
  /** The scenario that has the settings and the same fault, and passes. */
  with: text,
});

export type SettingTrial = Readonly<z.output<typeof trial>>;

let read: Readonly<Record<string, SettingTrial>> | undefined;

/** The trials of `matrix/setting-trials.yaml`, by id. */
export function settingTrials(): Readonly<Record<string, SettingTrial>> {
  read ??= readYaml(path.join(projectRoot, 'matrix/setting-trials.yaml'), z.record(z.string(), trial));
  return read;
}

export function basisSentence(basis: AdviceBasis): string {
  return basis === 'proved'
    ? t`A real run fails without this setting, and passes with it.`
    : t`This advice comes from the source code.`;
}

/** Marks advice that no pair of runs has proved. */
export function fromSource(advice: string): string {
  return `${advice} ${basisSentence('source')}`;
}

/** Marks advice as proved by these trials. It must name their settings. */
export function provedBy(trialIds: readonly string[], advice: string): string {
  for (const id of trialIds) {
    const settings = settingTrials()[id]?.settings;
    assert(settings !== undefined, `there is no trial ${id}`);
    for (const [key, value] of Object.entries(settings))
      assert(advice.includes(`${key} = ${value}`), `the trial ${id} does not prove "${advice}"`);
  }
  return `${advice} ${basisSentence('proved')}`;
}
