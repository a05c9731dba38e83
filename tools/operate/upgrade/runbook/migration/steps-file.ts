// Gives a `steps.json` that an earlier version stored the fields that it has today.
import { z } from 'zod';
import { t } from '../../../../base/text/language.ts';
import { type InstructionPart, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { effectsOfStoredVerb } from '../../../../lab/upgrade/verbs/verbs.ts';

const sentenceSchema = z.strictObject({ host: z.string().nullable(), text: z.string(), commands: z.array(z.string()) });

const stepSchema = z.looseObject({
  number: z.number(),
  verb: z.string(),
  condition: z.string().nullable(),
  groups: z.array(z.string()),
  after: z.array(z.string()),
  back: z.record(z.string(), z.unknown()).nullable(),
  backWarnings: z.array(z.string()).optional(),
});
type Step = z.infer<typeof stepSchema>;

const fileSchema = z.looseObject({ version: z.literal([1, 2]), steps: z.array(stepSchema) });

const absentSections = {
  preparation: [],
  beforeRollback: [],
  cleanup: [],
  changes: null,
  warnings: [],
  decisions: [],
  fixFirst: [],
  verification: [],
};

/** A file that is not a runbook is returned unchanged, so that the loader's schema reports what is wrong with it. */
export function migrateStepsFile(stored: unknown): unknown {
  const { data } = fileSchema.safeParse(stored);
  if (data === undefined) return stored;
  const file = data.version === 1 ? (withParts(data) as typeof data) : data;
  const { steps, rollbackWarnings = rollbackWarningsOf(steps) } = file;
  const unsafe = steps.filter(lacksRollbackTasks);
  const migrated = { ...absentSections, ...file, version: 2, steps: steps.map(withRollback), rollbackWarnings };
  if (unsafe.length === 0 || !Array.isArray(rollbackWarnings)) return migrated;
  const outdated = t`This runbook is from an older version of Switchlab. Its rollback is unsafe after a failover, and leaves files with which another upgrade can erase a commit log. Run rehearse --dry-run on your files from before the upgrade, and roll back with the new runbook.`;
  return {
    ...migrated,
    rollbackWarnings: [...rollbackWarnings, warningFor(unsafe, outdated)],
    uncheckedGroups: [...new Set(unsafe.flatMap(({ groups }) => groups))],
  };
}

function lacksRollbackTasks({ verb, after, back }: Step): boolean {
  const isStart = effectsOfStoredVerb(verb)?.process === 'starts';
  return isStart && after.includes('elected') && back !== null && back.tasks === undefined;
}

function withRollback(step: Step): Step {
  if (step.back === null) return step;
  const condition = step.back.condition ?? (step.condition === 'aligned' ? 'caught up' : null);
  return { ...step, back: { verb: oppositeOf(step) ?? step.verb, before: [], tasks: [], ...step.back, condition } };
}

/** The verb that undoes a step whose effect is visible in a snapshot. */
function oppositeOf({ verb }: Step): string | undefined {
  const { process, writes, appends } = effectsOfStoredVerb(verb) ?? {};
  if (process !== undefined) return process === 'starts' ? 'stop' : 'start';
  if (writes !== undefined) return writes === 'allows' ? 'forbid writes' : 'allow writes';
  return appends && (appends === 'freezes' ? 'unfreeze' : 'freeze');
}

/** The warnings were once sentences of the steps, and before that only in the pages of the runbook. */
function rollbackWarningsOf(steps: readonly Step[]): object[] {
  const texts = new Set(steps.flatMap(({ backWarnings = [] }) => backWarnings));
  if (texts.size === 0) {
    const changing = steps.filter((step) => oppositeOf(step) !== undefined);
    return [warningFor(changing, t`A rollback can lose messages. First read "To go back" in runbook.html.`)];
  }
  return Array.from(texts, (text) =>
    warningFor(
      steps.filter(({ backWarnings }) => backWarnings?.includes(text)),
      text,
    ),
  );
}

function warningFor(steps: readonly Step[], text: string): object {
  return {
    steps: steps.map(({ number }) => number),
    hand: [{ host: null, parts: [textPart(text)], text, commands: [] }],
  };
}

/** The instructions of version 1 are sentences, with a list of the commands that they contain. */
function withParts(file: object): unknown {
  return JSON.parse(JSON.stringify(file), (_, value: unknown) => {
    const { data } = sentenceSchema.safeParse(value);
    return data === undefined ? value : { ...data, parts: partsOf(data) };
  });
}

function partsOf({ text: sentence, commands, host }: z.infer<typeof sentenceSchema>): InstructionPart[] {
  const parts: InstructionPart[] = [];
  let rest = host !== null && sentence.startsWith(`On ${host}, `) ? sentence.slice(`On ${host}, `.length) : sentence;
  for (const line of commands) {
    const at = rest.indexOf(line);
    parts.push(...asSentence(rest.slice(0, Math.max(at, 0))).map(textPart), { kind: 'shell', line });
    if (at !== -1) rest = rest.slice(at + line.length);
  }
  return [...parts, ...asSentence(rest).map(textPart)];
}

/** The text between two commands, without the punctuation that ended the first. */
function asSentence(text: string): string[] {
  const trimmed = text.replace(/^[\s.,;]+/, '').trim();
  return trimmed === '' ? [] : [trimmed.charAt(0).toUpperCase() + trimmed.slice(1)];
}
