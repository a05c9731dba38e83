import type { ConfFile } from '../../model/deployment/conf-file.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import type { Place, PlacedLine } from '../../model/deployment/platforms/workload.ts';
import type { ProcedureReferences } from '../../model/procedures/procedure.ts';

/** `error`: something will not work, or loses messages. `warning`: it will one day. `note`: worth knowing. */
export const severities = ['error', 'warning', 'note'] as const;
export type Severity = (typeof severities)[number];

/** What a mistake does, the worst first: findings of one severity stand in this order. */
export const harms = [
  /** A running cluster has it at this moment: it comes before everything that may happen. */
  'now',
  /** Destroys what is stored. */
  'data',
  /** A process ends at its start, or never serves. */
  'start',
  /** Access control or encryption that its owner relies on is not there. */
  'open',
  /** Part of it does not work, or messages can be lost. */
  'service',
  /** A line has no effect, or another one than it seems. */
  'misled',
  'advice',
  /** It is the release, whatever the files say: what they have wrong comes before it. */
  'release',
] as const;
export type Harm = (typeof harms)[number];

export interface Proof {
  /** The id of a scenario, an outline or a row. */
  readonly scenario: string;
}

/** One way to break a rule. */
export interface Case {
  readonly severity: Severity;
  /** Default: `service`. */
  readonly harm?: Harm;
  /** What is looked for, as a line of the table that `--rules` prints. */
  readonly finds: string;
  /** What happens because of it. */
  readonly consequence: string;
  /** It never tells how to change files of a store or a controller: `procedures` does. */
  readonly remedy: string;
  readonly procedures?: ProcedureReferences | undefined;
  /** The most closely related documented statement. People see it as the explanation, unless the case has a `reason`. */
  readonly requirement?: string;
  /** Address of a page or issue that says so. */
  readonly link?: string;
  readonly reason?: string;
  /** Scenario that shows what happens, or why none does. */
  readonly proof: Proof | string;
  /** Findings that go away with this one: `D4/stranger`, or a whole rule, `D13`. */
  readonly leadsTo?: readonly string[];
  /**
   * The text of these lines, or of the whole file, is not what its owner means: other findings there go away with this one, and
   * so does what would not be found if the lines counted.
   */
  readonly invalidates?: 'lines' | 'file';
  /** Nobody knows what the file says: nothing else is told of it. */
  readonly hidesFile?: true;
}

/** A place where a rule is broken. */
export interface Diagnostic {
  /** Name of a case of the rule. */
  readonly case: string;
  readonly file: Pick<ConfFile, 'path'>;
  readonly line: number;
  /** What is wrong, with the values of the files. */
  readonly text: string;
  /** What to do here, when that of the case would do harm. */
  readonly remedy?: string;
  /** Those of its own `remedy`, which does not inherit the procedures of the case. */
  readonly procedures?: ProcedureReferences | undefined;
  /** What happens here, when that of the case is too general. */
  readonly consequence?: string;
  /** Where else the same cause is. Diagnostics with the same words are one finding anyway. */
  readonly places?: readonly Place[];
  /** The line that the file needs: what would not be found with it goes away with this one. */
  readonly lacks?: Setting | undefined;
}

export type Setting = readonly [key: string, value: string];

/** What `rule.ts` in a folder of `rules` exports as `rule`. Number and name are those of the folder. */
export interface Rule {
  readonly title: string;
  readonly cases: Readonly<Record<string, Case>>;
  check(deployment: Deployment): readonly Diagnostic[];
}

export interface KnownRule extends Rule {
  /** `D1` … */
  readonly id: string;
  /** For machines: `loopback-peers`. */
  readonly name: string;
}

type Line = Pick<PlacedLine, 'path' | 'line'>;

/** A diagnostic at the place of `key`, or at the first line of the file when nothing sets it. */
export function at(name: string, file: ConfFile, key: string, text: string): Diagnostic {
  const { path, line } = file.place(key);
  return { case: name, file: { path }, line, text };
}

/** A diagnostic about a line that `file` lacks beside that of `beside`: at the comment that has it, if there is one. */
export function lacking(name: string, file: ConfFile, lacks: Setting, beside: string, text: string): Diagnostic {
  const comment = file.commentedOut(lacks[0]);
  if (comment?.value.trim() !== lacks[1].trim()) return { ...at(name, file, beside, text), lacks };
  const places = [comment, file.place(beside)];
  return { ...placed(name, file, places, `${text} (the line is commented out)`), lacks };
}

/** A diagnostic at a line, or at the first of several that have the same fault. */
export function placed(name: string, file: ConfFile, lines: Line | readonly Line[], text: string): Diagnostic {
  const [first, ...places] = [lines].flat().map(({ path = file.path, line }) => ({ path, line }));
  return { case: name, file: { path: first!.path }, line: first!.line, text, places };
}
