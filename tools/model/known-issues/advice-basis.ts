// Advice to change a setting states its evidence: either a trial (a pair of real runs, without and with the setting),
// or only Apache's source code. tools/suite/published/workarounds.test.ts checks every trial against the published
// results.
import path from 'node:path';
import { z } from 'zod';
import { assert } from '../../../reference-impl/base/assert.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { t } from '../../base/text/language.ts';

export type AdviceBasis = 'proved' | 'tried' | 'source';

const trial = z.strictObject({
  settings: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  /** The scenario that shows the harm without the settings. */
  without: textSchema,
  /**
   * The step of the `without` scenario that asserts the harm. If this is absent, a recorded result of that scenario
   * must show lost messages.
   */
  harmStep: textSchema.optional(),
  /** The scenario that has the settings and the same fault, and passes. */
  with: textSchema,
});

export type SettingTrial = Readonly<z.output<typeof trial>>;

let read: Readonly<Record<string, SettingTrial>> | undefined;

/** The trials of `matrix/setting-trials.yaml`, by id. */
export function settingTrials(): Readonly<Record<string, SettingTrial>> {
  read ??= readYaml(path.join(projectRoot, 'matrix/setting-trials.yaml'), z.record(z.string(), trial));
  return read;
}

export function adviceBasisSentence(basis: AdviceBasis): string {
  const sentences: Record<AdviceBasis, string> = {
    proved: t`A real run fails without this setting, and passes with it.`,
    tried: t`Real runs with this setting did not show the issue, but not all of them passed.`,
    source: t`This advice comes from the source code.`,
  };
  return sentences[basis];
}

/**
 * Appends a sentence saying that the advice is based only on the source code, and has not been proved by a pair of
 * runs.
 */
export function markAdviceFromSource(advice: string): string {
  return `${advice} ${adviceBasisSentence('source')}`;
}

/**
 * Appends a sentence saying that real runs proved the advice. Asserts that the advice names the settings of each given
 * trial.
 */
export function markAdviceAsProved(trialIds: readonly string[], advice: string): string {
  for (const id of trialIds) {
    const settings = settingTrials()[id]?.settings;
    assert(settings !== undefined, `there is no trial ${id}`);
    for (const [key, value] of Object.entries(settings))
      assert(advice.includes(`${key} = ${value}`), `the trial ${id} does not prove "${advice}"`);
  }
  return `${advice} ${adviceBasisSentence('proved')}`;
}
