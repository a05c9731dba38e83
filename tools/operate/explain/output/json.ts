import { causeText, fillPlaceholders } from '../diagnosis/advice.ts';
import { knownIssuesOfSymptom } from '../diagnosis/candidates.ts';
import type { Symptom } from '../diagnosis/symptom.ts';
import type { Finding } from '../../doctor/diagnose.ts';
import type { Incident } from '../explain.ts';
import type { LogOccurrences } from '../input/quote.ts';
import { clockTimeText, dateText, type LoggedEvent } from '../timeline/cluster-logs.ts';
import { incidentVerdict } from '../verdict.ts';

/**
 * Builds the output of `--json`. Its times have no time zone, like those in the logs. `candidates` are the causes of a
 * symptom that remain possible. `laterReasons` are the exceptions and responses in entries after the quoted one.
 * `otherLosses` are log truncations by unidentified brokers. `traces` has the first occurrence of each loss trace for
 * each broker.
 */
export function incidentJson(incident: Incident, verdict = incidentVerdict(incident)) {
  const { causes, notices, groups, clocks, formats } = incident;
  const roots = [...causes, ...notices];
  const symptoms = [...roots, ...roots.flatMap(({ consequences }) => consequences)];
  return {
    outcome: verdict.outcome,
    causes: causes.map((cause) =>
      Object.assign(symptom(cause), {
        certainty: cause.certainty,
        remedy: cause.remedy,
        procedures: cause.procedures,
        confirm: cause.confirm,
        candidates: cause.options.map(({ id, text, check, remedy }) => ({ id, text, check, remedy })),
        ruledOut: cause.verdict.ruledOut.map(({ candidate, because }) => {
          return { id: candidate.id, text: fillPlaceholders(candidate.cause, cause.verdict.values), because };
        }),
        endedBy: cause.match.endedBy?.place ?? null,
        rules: cause.signature.rules,
        knownIssue: cause.signature.issue ?? cause.verdict.shown?.issue ?? null,
        configuration: cause.findings.map(finding),
        consequences: cause.consequences.map(symptom),
      }),
    ),
    notices: notices.map(symptom),
    otherConfigurationErrors: incident.otherFindings.map(finding),
    otherConfigurationWarnings: incident.otherWarnings.map(finding),
    timeZone: formats.has('release') && formats.size === 1 ? '+08:00' : null,
    groups: groups.map(({ name, terms, fixed, setChanges, losses }) => ({
      group: name,
      masters: terms.map(({ atMs, master, epoch, cause, why, places }) => {
        return { at: time(atMs), master, epoch, cause, why, lines: places };
      }),
      fixedMaster: fixed?.address ?? null,
      absences: (fixed?.absences ?? []).map((absence) => {
        const { backMs, cause } = absence;
        return Object.assign(event(absence), { until: backMs === null ? null : time(backMs), cause });
      }),
      syncStateSet: setChanges.map(event),
      losses: losses.map(event),
    })),
    otherLosses: incident.otherLosses.map(event),
    knownIssues: symptoms.flatMap((symptom) =>
      knownIssuesOfSymptom(symptom).map(({ id, title, references }) =>
        Object.assign({ id, title, references }, occurrences(symptom.match)),
      ),
    ),
    traces: incident.traces.map(({ issue, text, atMs, places }) => {
      return {
        knownIssue: issue.id,
        affected: issue.affected,
        text,
        at: atMs === null ? null : time(atMs),
        lines: places,
      };
    }),
    possibleIssues: incident.possibleIssues.map(({ issue: { id, title, fixed }, check }) => ({
      id,
      title,
      fixed,
      check,
    })),
    clocks: clocks.map(({ source, aheadMs }) => ({ logs: source, aheadMs })),
    unchecked: incident.unchecked,
    missingLogs: incident.missingLogs,
    notRead: [...incident.problems, ...incident.unrecognized, ...incident.skipped],
    unknownErrors: incident.errors.map(occurrences),
    unknownWarnings: incident.warnings.map(occurrences),
    unknownExceptions: incident.exceptions.map(occurrences),
  };
}

function symptom(found: Symptom) {
  const { id, impact } = found.signature;
  const { match, unchecked } = found;
  return { id, impact, text: causeText(found), ...occurrences(match), laterReasons: match.laterReasons, unchecked };
}

function finding({ rule, caseName, file, line, text }: Finding) {
  return { rule: rule.id, case: caseName, file, line, text };
}

function occurrences({ atMs, count, places }: LogOccurrences) {
  return { at: atMs === null ? null : time(atMs), count, lines: places };
}

function event({ atMs, text, places }: LoggedEvent) {
  return { at: time(atMs), text, lines: places };
}

function time(atMs: number): string {
  return `${dateText(atMs)}T${clockTimeText(atMs)}`;
}
