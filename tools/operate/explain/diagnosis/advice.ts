// Adds a remedy to a cause, taken from its candidates, the doctor's rules or the known issues. The doctor is imported
// lazily, because loading its rules takes longer than reading a small log.
import type { RepairScope } from '../../../model/procedures/instructions.ts';
import { type Remedy, withProcedures } from '../../../model/procedures/references.ts';
import type { RootCause } from './causes.ts';
import { issueOf, type LogLineSignature } from './signatures.ts';
import { isOverruledByResponse, type Symptom } from './symptom.ts';
import { workaroundTextWithBasis } from '../../../model/known-issues/known-issue.ts';

export interface Diagnosis extends RootCause, Remedy {
  readonly confirm: string;
  /**
   * The possible causes among which the user has to decide; empty if the input identifies the cause. If there are
   * options, `remedy` and `confirm` combine their remedies and checks.
   */
  readonly options: readonly CauseOption[];
}

export interface CauseOption extends Remedy {
  readonly id: string;
  readonly text: string;
  readonly check: string;
}

export function causeText({ signature, verdict }: Symptom): string {
  const symptom = signature.cause ?? issueOf(signature)!.title;
  return fillPlaceholders(verdict.shown === null ? symptom : `${symptom} ${verdict.shown.cause}`, verdict.values);
}

export function fillPlaceholders(template: string, values: Readonly<Record<string, string>>): string {
  return template.replaceAll(/\{(\w+)\|([^}]*)\}/g, (_, name: string, absent: string) => values[name] ?? absent);
}

const allCausesRuledOutAdvice = {
  remedy: 'The input rules out the causes that Switchlab knows. Read the exception, and the lines before it.',
  confirm: 'Look for errors at the same time in the logs of the other servers.',
};

const serverRespondedAdvice = {
  remedy: 'The server responded, so it is running and can be reached. Fix the problem that its response states.',
  confirm: 'Read the log of that server at the same time.',
};

const contradictedAdvice = (setting: string) => ({
  remedy: `The server has ${setting}, so this bug does not apply.`,
  confirm: 'Check that the setting was not changed in a period that these logs lack.',
});

export async function withAdvice(cause: RootCause, { mode, release }: RepairScope): Promise<Diagnosis> {
  const { signature, verdict, findings, certainty, contradictedBy } = cause;
  if (isOverruledByResponse(cause)) return { ...cause, ...serverRespondedAdvice, procedures: [], options: [] };
  if (contradictedBy !== null) return { ...cause, ...contradictedAdvice(contradictedBy), procedures: [], options: [] };
  const { values } = verdict;
  const scope = { mode: signature.mode ?? mode, release };
  const options = verdict.candidates.map(({ id, cause: text, check, remedy, procedures }) =>
    Object.assign(withProcedures(fillPlaceholders(remedy, values), procedures, scope), {
      id,
      text: fillPlaceholders(text, values),
      check: fillPlaceholders(check, values),
    }),
  );
  const hasCandidates = signature.candidates.length > 0;
  const isSetting = certainty === 'likely' && findings.some(({ severity }) => severity === 'error');
  const checks = isSetting
    ? 'The line stops once the setting is corrected.'
    : options.map(({ check }) => check).join(' ');
  const confirm = fillPlaceholders(signature.confirm ?? (checks || allCausesRuledOutAdvice.confirm), values);
  const first = findings.find(({ severity }) => !hasCandidates || (isSetting && severity === 'error'));
  if (first !== undefined)
    return { ...cause, remedy: first.about.remedy, procedures: first.procedures, confirm, options: [] };
  if (!hasCandidates) return { ...cause, ...(await remedyOf(signature, values, scope)), confirm, options: [] };
  const isDecided = verdict.shown !== null;
  const remedy = options
    .map((option) => (isDecided ? option.remedy : `Possibly: ${option.text} ${option.remedy}`))
    .join(' ');
  const procedures = options.flatMap((option) => option.procedures);
  return {
    ...cause,
    remedy: remedy || allCausesRuledOutAdvice.remedy,
    procedures,
    confirm,
    options: isDecided ? [] : options,
  };
}

async function remedyOf(
  signature: LogLineSignature,
  values: Readonly<Record<string, string>>,
  scope: RepairScope,
): Promise<Remedy> {
  if (signature.remedy !== undefined)
    return withProcedures(fillPlaceholders(signature.remedy, values), signature.procedures, scope);
  const issue = issueOf(signature);
  if (issue !== undefined) {
    const upgrade =
      issue.fixed === null
        ? 'No release has a fix yet.'
        : `It is fixed in ${issue.fixed}. That release can have worse issues: the releases command compares it with yours.`;
    if (issue.avoid === null) return { remedy: upgrade, procedures: [] };
    const { remedy, procedures } = withProcedures(workaroundTextWithBasis(issue.avoid), issue.avoid.procedures, scope);
    return { remedy: `${remedy} ${upgrade}`, procedures };
  }
  const [id, name] = signature.rules[0]!.split('/');
  const { rules } = await import('../../doctor/rules/index.ts');
  const { remedy, procedures } = rules.find((rule) => rule.id === id)!.cases[name!]!;
  return withProcedures(remedy, procedures, scope);
}
