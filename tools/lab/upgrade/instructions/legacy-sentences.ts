// Parses legacy free-text instructions: a plan's `hand` that is a single string, and the instructions in version 1 of
// steps.json.

import { type InstructionPart, textPart } from './instruction.ts';
import type { PlaceholderValues } from './placeholders.ts';
import { switchlabCommand, shellQuotedPath } from '../../../base/text/own-command.ts';
import type { TemplatePart } from './instruction-schema.ts';
import type { VerbEffects } from '../effects.ts';

/** A quoted part of a word, as `shellQuoted` writes it. */
const inQuotes = String.raw`"\$\(printf '[^']*'\)"|'[^']*'`;
const outside = String.raw`(?!"\$\(printf ')`;
const piece = String.raw`${inQuotes}|\\'|${outside}[^\s']`;
/** A word of a command, with its quoted parts. */
const word = String.raw`(?:${piece})+`;
/** A word that may be the last of a command, excluding the punctuation of the surrounding sentence. */
const last = String.raw`(?:${piece})*(?:${inQuotes}|${outside}[^\s'.,;:])`;
const commandPattern = new RegExp(
  [
    // A quoted value in prose is never a command.
    String.raw`(?<value>(?<=^|\s)(?:'[^']*'|\\')+)`,
    String.raw`mqadmin \w+(?: -\w ${last})*`,
    String.raw`(?:nohup )?sh bin/\w+(?: -\w ${last})*(?: broker| namesrv| controller)?(?: &)?`,
    String.raw`docker (?:compose (?:-f ${last} )?)?(?:exec|stop|up|rm|run)(?: ${last})+`,
    String.raw`kubectl(?: -n ${last})? (?:exec|run|apply|delete|wait|describe|scale|patch|set)(?: ${last})+`,
    String.raw`systemctl (?:start|stop|daemon-reload)(?: ${last})*`,
    String.raw`(?:npm(?: --prefix ${last})? run \w+ --|(?:npx --no-install )?switchlab \w+)(?: ${last})+`,
    String.raw`mv ${word} ${last}(?: && mv ${word} ${last})*`,
    String.raw`(?:mkdir -p ${word} && )?cp -a ${word} ${last}`,
    String.raw`rsync -aS --delete ${word} ${last}`,
  ].join('|'),
  'g',
);

const operations = {
  stop: 'stop',
  start: 'start',
  install: 'new release',
  enter: 'new release',
  leave: 'old release',
  change: 'change',
  undo: 'undo',
} as const;

export function parseLegacyTemplate(sentence: string, effects: VerbEffects): TemplatePart[] {
  const pieces = sentence
    .replace(/^On \{host\}, /, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll('{convert}', 'switchlab convert')
    .split(/\{(stop|start|install|enter|leave|stay|change|undo)\}/);
  return pieces.flatMap((text, i): TemplatePart[] => {
    if (i % 2 === 0) return withCommands(text);
    // The preparation installs the release, and only the rollback of `upgrade` switches back.
    if (text === 'stay' || (text === 'install' && effects.process === 'stops')) return [];
    return [{ use: operations[text as keyof typeof operations] }];
  });
}

function withCommands(text: string): TemplatePart[] {
  const parts: TemplatePart[] = [];
  let at = 0;
  for (const { 0: line, index, groups } of text.matchAll(commandPattern)) {
    if (groups!.value !== undefined) continue;
    parts.push(...asSentence(text.slice(at, index)), commandPart(line));
    at = index + line.length;
  }
  return [...parts, ...asSentence(text.slice(at))];
}

/**
 * Converts a legacy command line into a template part. Start and stop commands, which depend on the platform, become
 * platform operations.
 */
function commandPart(line: string): TemplatePart {
  if (line.startsWith('sh bin/mqshutdown ')) return { use: 'stop' };
  if (/^nohup sh bin\/mq\w+ -c \{conf\} &$/.test(line)) return { use: 'start' };
  if (!line.startsWith('mqadmin ')) return { shell: line };
  const args = [...line.matchAll(/(?:'[^']*'|"[^"]*"|\S)+/g)].map(([argument]) =>
    argument.replaceAll(/(['"])(.*?)\1/g, '$2'),
  );
  return { run: args };
}

/** The text between two commands, without the punctuation that ended the first. */
function asSentence(text: string): string[] {
  const trimmed = text.replace(/^[\s.,;]+/, '').trim();
  return trimmed === '' ? [] : [trimmed.charAt(0).toUpperCase() + trimmed.slice(1)];
}

/**
 * Fills the placeholders of a legacy command line. Each value is quoted, replacing any quotes that the plan put around
 * it. `${name}` is a shell variable, not a placeholder.
 */
export function fillCommandLine(line: string, values: PlaceholderValues): string {
  const filled = line.replaceAll(/(['"]?)(?<!\$)\{([\w.]+)\}\1/g, (whole, _, name: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    return value === '$ROCKETMQ_HOME' ? value : shellQuotedPath(value);
  });
  return filled.replace(/^switchlab convert /, () => switchlabCommand('convert', '…').slice(0, -1));
}

/** Splits an instruction from version 1 of steps.json, which also lists the commands that the sentence contains. */
export function parseLegacyInstruction(
  sentence: string,
  commands: readonly string[],
  host: string | null,
): InstructionPart[] {
  const parts: InstructionPart[] = [];
  let rest = host !== null && sentence.startsWith(`On ${host}, `) ? sentence.slice(`On ${host}, `.length) : sentence;
  for (const line of commands) {
    const at = rest.indexOf(line);
    parts.push(...asSentence(rest.slice(0, Math.max(at, 0))).map(textPart), { kind: 'shell', line });
    if (at !== -1) rest = rest.slice(at + line.length);
  }
  return [...parts, ...asSentence(rest).map(textPart)];
}
