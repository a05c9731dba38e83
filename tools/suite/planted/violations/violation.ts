// A violation makes the reference server contradict one statement of the deployment guide. It is data in
// `matrix/violations`, and is applied to the server that a run starts, never to the sources.
import path from 'node:path';
import { z } from 'zod';
import { brokerFileKeys } from '../../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../../reference-impl/config/controller.ts';
import { namesrvFileKeys } from '../../../../reference-impl/config/namesrv.ts';
import { SetupError } from '../../../base/errors.ts';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { type SourceChange, sourceChange } from '../source-changes.ts';
import { guideSettingSchema, violationsOfSetting } from './generate.ts';
import type { WrongSetting } from './wrong-setting.ts';

export interface GuideViolation {
  /** The violation's name: `<setting>/<kind>` if it is generated, otherwise `<statement>/<name>`. */
  readonly name: string;
  readonly statement: string;
  readonly harm: string;
  /** The source changes that cause the violation, in the order in which they are applied. */
  readonly changes: readonly SourceChange[];
  readonly wrongSetting?: WrongSetting;
  /** Why no correct test could observe this violation. Such a violation is listed, but not run. */
  readonly unobservable?: string;
}

const writtenViolation = z.strictObject({
  harm: textSchema,
  edit: textSchema.optional(),
  when: textSchema.default('true'),
  changes: z.array(sourceChange).default([]),
  unobservable: textSchema.optional(),
});

const independentFiles = ['independent.yaml', 'independent-2.yaml'];

const serverKeys = { ...namesrvFileKeys, ...controllerFileKeys, ...brokerFileKeys };

function read<Schema extends z.ZodType>(file: string, schema: Schema): z.output<Schema> {
  return readYaml(path.join(projectRoot, 'matrix/violations', file), schema);
}

/**
 * Reads all violations from `matrix/violations`. Throws `SetupError` if a violation names an edit or a setting that
 * does not exist.
 */
export function allViolations(): GuideViolation[] {
  const probes = read('probes.yaml', z.array(sourceChange));
  return [
    ...generatedViolations(probes),
    ...writtenViolations('statements.yaml', probes),
    ...independentFiles.flatMap((file) => writtenViolations(file, [])),
  ];
}

function generatedViolations(probes: readonly SourceChange[]): GuideViolation[] {
  const settings = Object.entries(read('settings.yaml', z.record(textSchema, guideSettingSchema)));
  const unknown = settings.flatMap(([key, { neighbour }]) => [key, neighbour]).find((key) => !(key in serverKeys));
  if (unknown !== undefined)
    throw new SetupError(`matrix/violations/settings.yaml: the server has no setting ${unknown}.`);
  return settings
    .flatMap(([key, setting]) => violationsOfSetting(key, setting))
    .map((violation) => Object.assign(violation, { changes: probes }));
}

function writtenViolations(file: string, probes: readonly SourceChange[]): GuideViolation[] {
  const edits = read('edits.yaml', z.record(textSchema, z.array(sourceChange)));
  const changesOfEdit = (edit: string | undefined, when: string) => {
    if (edit === undefined) return [];
    const changes = edits[edit];
    if (changes === undefined) throw new SetupError(`matrix/violations/${file}: edits.yaml has no entry ${edit}.`);
    return changes.map(({ file, from, to }) => ({ file, from, to: to.split('$when').join(when) }));
  };
  const byStatement = read(file, z.record(textSchema, z.record(textSchema, writtenViolation)));
  return Object.entries(byStatement).flatMap(([statement, violations]) =>
    Object.entries(violations).map(([name, { harm, edit, when, changes, unobservable }]) => ({
      name: `${statement}/${name}`,
      statement,
      harm,
      changes: [...probes, ...changesOfEdit(edit, when), ...changes],
      unobservable,
    })),
  );
}

/** The value of `--planted` that selects every violation. */
export const allViolationsSelector = 'guide';

/**
 * Whether a value of `--planted` selects the violation. The value can be the violation's name, its setting, its
 * statement, or `guide`.
 */
export function isViolationSelected(name: string, violation: GuideViolation): boolean {
  return [allViolationsSelector, violation.name, violation.statement, violation.wrongSetting?.key].includes(name);
}
