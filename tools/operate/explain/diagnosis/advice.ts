// Adds a remedy to a cause, taken from the doctor's rules or the known issues. The doctor is imported lazily, because
// loading its rules takes longer than reading a small log.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { RepairScope } from '../../../model/procedures/instructions.ts';
import { type Remedy, withProcedures } from '../../../model/procedures/references.ts';
import type { Finding } from '../../doctor/diagnose.ts';
import type { FoundFiles } from '../input/log-files.ts';
import type { RootCause, Symptom } from './causes.ts';
import type { LogLineSignature } from './signatures.ts';

export interface Diagnosis extends RootCause, Remedy {
  /** Mistakes in the configuration files that produce this signature. */
  readonly findings: readonly Finding[];
}

export function issueOf({ issue }: LogLineSignature): KnownIssue | undefined {
  return issue === undefined ? undefined : knownIssues().find(({ id }) => id === issue);
}

export function causeText({ signature, match }: Symptom): string {
  return filledIn(signature.cause ?? issueOf(signature)!.title, match.values);
}

export function filledIn(template: string, values: Readonly<Record<string, string>>): string {
  return template.replaceAll(/\{(\w+)\|([^}]*)\}/g, (_, name: string, absent: string) => values[name] ?? absent);
}

interface Configuration {
  readonly findings: readonly Finding[];
  readonly scope: RepairScope;
}

export async function withAdvice(cause: RootCause, { findings: all, scope }: Configuration): Promise<Diagnosis> {
  const { signature, match } = cause;
  const findings = all
    .filter(({ severity }) => severity !== 'note')
    .filter(({ rule, caseName }) => signature.rules.some((id) => id === rule.id || id === `${rule.id}/${caseName}`))
    .map((finding) => finding.follows ?? finding);
  const [first] = findings;
  const advice =
    first === undefined
      ? await remedyOf(signature, match.values, { ...scope, mode: signature.mode ?? scope.mode })
      : { remedy: first.about.remedy, procedures: first.procedures };
  return { ...cause, ...advice, findings: [...new Set(findings)] };
}

async function remedyOf(
  signature: LogLineSignature,
  values: Readonly<Record<string, string>>,
  scope: RepairScope,
): Promise<Remedy> {
  if (signature.remedy !== undefined)
    return withProcedures(filledIn(signature.remedy, values), signature.procedures, scope);
  const issue = issueOf(signature);
  if (issue !== undefined) {
    const upgrade = issue.fixed === null ? 'No release has a fix yet.' : `It is fixed in ${issue.fixed}.`;
    if (issue.avoid === null) return { remedy: upgrade, procedures: [] };
    const { remedy, procedures } = withProcedures(issue.avoid.text, issue.avoid.procedures, scope);
    return { remedy: `${remedy} ${upgrade}`, procedures };
  }
  const [id, name] = signature.rules[0]!.split('/');
  const { rules } = await import('../../doctor/rules/index.ts');
  const { remedy, procedures } = rules.find((rule) => rule.id === id)!.cases[name!]!;
  return withProcedures(remedy, procedures, scope);
}

/** Runs the doctor on the configuration files found with the logs. A setup error is added to `problems`. */
export async function checkConfiguration(
  { base, configuration }: FoundFiles,
  version: string | null,
  problems: string[],
): Promise<Configuration> {
  const unknown = { findings: [], scope: { mode: null, release: version } };
  if (configuration.length === 0) return unknown;
  const [{ diagnose }, { scopeOf }, { readDeployment }] = await Promise.all([
    import('../../doctor/diagnose.ts'),
    import('../../doctor/procedure-scope.ts'),
    import('../../../model/deployment/read/read-deployment.ts'),
  ]);
  const paths = configuration.map((one) => path.relative(base, one) || '.');
  try {
    const { clusters } = readDeployment({ base, paths, versions: version === null ? [] : [version] });
    const { mode, release } = scopeOf(clusters.flatMap(({ brokers }) => brokers));
    return { findings: diagnose(...clusters), scope: { mode, release: version ?? release } };
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    problems.push(`the configuration files were not checked: ${error.message}`);
    return unknown;
  }
}
