import { escapeUnprintable } from '../../../base/text/printable.ts';
import { originsOf } from '../../../model/deployment/assumptions.ts';
import type { ConfFile, FactOrigin } from '../../../model/deployment/conf-file.ts';
import { type Finding, hasOwnRemedy, findingLocations, remedyOf } from '../diagnose.ts';
import { liveSuggestionIfNeeded, notCheckedText } from './not-checked.ts';
import { isServerAddress } from '../place-text.ts';
import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { justificationOf, type ReferenceResolver } from '../references.ts';
import { inReportOrder } from './report-order.ts';
import { adviceForNamedReleases } from '../releases/advice.ts';
import { adviceText } from '../releases/advice-text.ts';
import { severities } from '../rule.ts';
import type { AcceptedFinding } from '../accepted.ts';
import { type DoctorVerdict, doctorVerdict } from '../verdict.ts';
import { missingReleaseText } from './verdict-text.ts';

export function renderJson(
  { clusters, leftOut, sources = [], ignored = [] }: Omit<DeploymentReading, 'deployment'>,
  found: readonly Finding[],
  references: ReferenceResolver,
  accepted: readonly AcceptedFinding[] = [],
  verdict = doctorVerdict({ clusters, leftOut }, found),
): string {
  const findings = inReportOrder(found);
  const report = {
    schema: 1,
    outcome: verdict.outcome,
    files: clusters.flatMap((cluster, i) =>
      cluster.files.map((file) => ({
        path: file.path,
        within: file.facts.within ?? undefined,
        role: file.role,
        version: file.version,
        host: cluster.hostOf(file),
        cluster: i + 1,
        origins: { ...originsOf(cluster, file), ...settingOrigins(file) },
      })),
    ),
    sources,
    complete: leftOut.length === 0,
    knownIssuesChecked:
      clusters.length > 0 &&
      clusters.every(({ files }) => files.length > 0 && files.every(({ facts }) => facts.versionGiven)),
    passedOver: leftOut.map(({ path }) => path),
    leftOut,
    ignored,
    advice: liveSuggestionIfNeeded({ clusters, leftOut }) ?? undefined,
    releaseAdvice: clusters.flatMap((cluster, i) => {
      const advice = adviceForNamedReleases(cluster);
      return advice === null
        ? []
        : { cluster: i + 1, from: advice.from, take: advice.target.version, text: adviceText(advice) };
    }),
    findings: findings.map((finding) => {
      const { rule, caseName, severity, file, line, text, about, follows } = finding;
      const { requirement, text: reason, url } = justificationOf(about, references);
      return {
        rule: rule.id,
        name: rule.name,
        case: caseName,
        severity,
        file,
        line,
        places: findingLocations(finding),
        text,
        assumption: finding.assumption ?? undefined,
        consequence: about.consequence,
        remedy: remedyOf(finding),
        procedures: hasOwnRemedy(finding) && finding.procedures.length > 0 ? finding.procedures : undefined,
        requirement: requirement ?? undefined,
        because: requirement === null ? { text: reason, url } : undefined,
        follows: follows === null ? undefined : findings.indexOf(follows),
        proof:
          typeof about.proof === 'string'
            ? { none: about.proof }
            : { at: references.scenario(about.proof), scenario: references.title(about.proof) },
      };
    }),
    accepted: accepted.map(({ finding, reason }) => ({
      rule: finding.rule.id,
      case: finding.caseName,
      severity: finding.severity,
      places: findingLocations(finding),
      text: finding.text,
      reason,
    })),
    counts: Object.fromEntries(
      severities.map((severity) => [severity, findings.filter((finding) => finding.severity === severity).length]),
    ),
  };
  return JSON.stringify(report, null, 1);
}

function settingOrigins(file: ConfFile) {
  const keys = file.facts.pairs.map(({ key }) => key).filter((key) => file.keys.has(key));
  const otherSettings: FactOrigin =
    file.facts.isPartial || file.facts.isCompletable || file.facts.rewrittenAt ? 'assumed' : 'default';
  return { settings: Object.fromEntries(keys.map((key) => [key, file.origin(key)])), otherSettings };
}

const commands = { error: 'error', warning: 'warning', note: 'notice' } as const;

/** Findings as workflow commands of GitHub Actions, which become annotations at their lines. */
export function renderGithub(
  findings: readonly Finding[],
  leftOut: DeploymentReading['leftOut'] = [],
  verdict?: DoctorVerdict,
): string {
  const gaps = [...leftOut.map(notCheckedText), ...(verdict?.lacksRelease ? [missingReleaseText] : [])];
  const skipped = gaps.map((gap) => `::warning title=The check is incomplete::${data(gap)}`);
  return inReportOrder(findings)
    .flatMap((finding) => {
      const { rule, severity, text, about } = finding;
      const basis = about.requirement === undefined ? '' : ` [${about.requirement}]`;
      return findingLocations(finding).map(({ path, line }) => {
        const at = isServerAddress(path) ? '' : `file=${property(path)},line=${line},`;
        const place = `${at}title=${property(`${rule.id} ${rule.title}`)}`;
        const where = isServerAddress(path) ? `${path}: ` : '';
        return `::${commands[severity]} ${place}::${data(`${where}${text}. ${about.consequence} ${remedyOf(finding)}${basis}`)}`;
      });
    })
    .concat(skipped)
    .join('\n');
}

function data(text: string): string {
  return escapeUnprintable(text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A'));
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
