// Converts a `steps.json` of version 1, whose instructions are sentences with a list of the commands that they contain.
import { z } from 'zod';
import { type InstructionPart, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';

const sentenceSchema = z.strictObject({ host: z.string().nullable(), text: z.string(), commands: z.array(z.string()) });

export function migrateStepsFile(file: unknown): unknown {
  if (!z.object({ version: z.literal(1) }).safeParse(file).success) return file;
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
