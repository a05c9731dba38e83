import type { ConfFile } from '../../model/deployment/conf-file.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import type { FileLocation, LocatedSetting } from '../../model/deployment/platforms/workload.ts';
import type { ProcedureReferences } from '../../model/procedures/procedure.ts';

/** `error`: something fails or loses messages. `warning`: it may do so later. `note`: worth knowing. */
export const severities = ['error', 'warning', 'note'] as const;
export type Severity = (typeof severities)[number];

/** The kinds of harm, worst first. Findings of equal severity are sorted in this order. */
export const harmKinds = [
  /** A current problem of a running cluster. It outranks all potential problems. */
  'now',
  /** Stored data is destroyed. */
  'data',
  /** A process exits at startup, or never serves requests. */
  'start',
  /** Access control or encryption that the operator relies on is not in effect. */
  'open',
  /** Part of the cluster does not work, or messages can be lost. */
  'service',
  /** A line has no effect, or not the apparent one. */
  'misled',
  'advice',
  /** A known issue of the release. It ranks below all errors in the files. */
  'release',
] as const;
export type HarmKind = (typeof harmKinds)[number];

export interface ProofScenario {
  /** The id of a scenario, an outline or a row. */
  readonly scenario: string;
}

/** One way in which a rule can be violated. */
export interface RuleCase {
  readonly severity: Severity;
  /** Default: `service`. */
  readonly harm?: HarmKind;
  /** Whether the case can lose data. Set it where `harm` does not show that, as for the known issues of a release. */
  readonly losesData?: boolean;
  /** A description of what the case detects, for the table that `--rules` prints. */
  readonly finds: string;
  readonly consequence: string;
  /** The fix. Changes to a store's or controller's files must be given in `procedures` instead. */
  readonly remedy: string;
  readonly procedures?: ProcedureReferences | undefined;
  /** The id of the closest documented requirement. It is shown as the explanation unless the case has a `reason`. */
  readonly requirement?: string;
  /** The URL of a page or issue that documents the problem. */
  readonly link?: string;
  readonly reason?: string;
  /** The scenario that demonstrates the effect, or the reason why there is none. */
  readonly proof: ProofScenario | string;
  /** The findings that this finding causes, each given as a case (`D4/stranger`) or as a whole rule (`D13`). */
  readonly leadsTo?: readonly string[];
  /**
   * True if this finding is a summary. The findings in `leadsTo` are then its details, and its remedy need not resolve
   * them.
   */
  readonly summarizes?: boolean;
  /**
   * Marks these lines, or the whole file, as not read the way their author intended. Other findings there count as
   * consequences of this one, as do those that would disappear if the lines took effect.
   */
  readonly invalidates?: 'lines' | 'file';
  /**
   * True if the finding means that the file cannot be interpreted. All other findings about that file are then
   * suppressed.
   */
  readonly hidesFile?: true;
}

export interface Diagnostic {
  /** Name of a case of the rule. */
  readonly case: string;
  readonly file: Pick<ConfFile, 'path'>;
  readonly line: number;
  /** The problem, with the actual values from the files. */
  readonly text: string;
  /** True if the operator has no better choice in this deployment. The finding is then only a note. */
  readonly isUnavoidable?: boolean;
  /** Replaces the case's remedy, in situations where that remedy would do harm. */
  readonly remedy?: string;
  /** The procedures for the overriding `remedy`, which does not inherit those of the case. */
  readonly procedures?: ProcedureReferences | undefined;
  /** Overrides the case's consequence with a more specific one. */
  readonly consequence?: string;
  /** Other locations with the same problem. Diagnostics with identical text are merged anyway. */
  readonly places?: readonly FileLocation[];
  /** The setting that the file is missing. Findings that it would resolve count as consequences of this one. */
  readonly lacks?: SuggestedSetting | undefined;
  /**
   * A part of the key's value that is wrong whatever surrounds it. The finding then holds even if the rest is
   * unresolved.
   */
  readonly wrongPart?: { readonly key: string; readonly text: string } | undefined;
}

export type SuggestedSetting = readonly [key: string, value: string];

/**
 * A check of the doctor. Each folder in `rules` has a `rule.ts` that exports one as `rule`. The rule's id and name come
 * from the folder's name.
 */
export interface Rule {
  readonly title: string;
  readonly cases: Readonly<Record<string, RuleCase>>;
  check(deployment: Deployment): readonly Diagnostic[];
}

export interface KnownRule extends Rule {
  /** The rule's id, such as `D1`. */
  readonly id: string;
  /** A machine-readable name, such as `loopback-peers`. */
  readonly name: string;
}

type Line = Pick<LocatedSetting, 'path' | 'line'>;

/**
 * A diagnostic at the line of `key`, or at the start of the file if it is unset.
 * @param part see `Diagnostic.wrongPart`
 */
export function diagnosticAt(name: string, file: ConfFile, key: string, text: string, part?: string): Diagnostic {
  const { path, line } = file.place(key);
  return { case: name, file: { path }, line, text, ...(part && { wrongPart: { key, text: part } }) };
}

/**
 * A diagnostic for a missing setting, located at its commented-out line if there is one, and else at the key `beside`.
 */
export function missingSettingDiagnostic(
  name: string,
  file: ConfFile,
  lacks: SuggestedSetting,
  beside: string,
  text: string,
): Diagnostic {
  const comment = file.commentedOut(lacks[0]);
  if (comment?.value.trim() !== lacks[1].trim()) return { ...diagnosticAt(name, file, beside, text), lacks };
  const places = [comment, file.place(beside)];
  return { ...diagnosticAtLines(name, file, places, `${text} (the line is commented out)`), lacks };
}

/** A diagnostic at a line, or at several lines with the same problem. */
export function diagnosticAtLines(
  name: string,
  file: ConfFile,
  lines: Line | readonly Line[],
  text: string,
): Diagnostic {
  const [first, ...places] = [lines].flat().map(({ path = file.path, line }) => ({ path, line }));
  return { case: name, file: { path: first!.path }, line: first!.line, text, places };
}
