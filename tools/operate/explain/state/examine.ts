// Runs the doctor on everything in the input that describes the cluster: configuration files, logged settings, and
// tables of mqadmin.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { diagnose, type Finding } from '../../doctor/diagnose.ts';
import { isConfirmed } from '../../../model/known-issues/evidence.ts';
import { applicableIssuesOf } from '../../doctor/releases/known-issues.ts';
import { commonRepairScope } from '../../doctor/procedure-scope.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { FoundFiles } from '../input/log-files.ts';
import { keyOfField, type LoggedSettings, guessRoleFromSettings } from '../input/logged-settings.ts';
import type { ClusterState, ServerSettings, TableFinding } from './cluster-state.ts';
import { confFilesFromLoggedSettings } from './logged-files.ts';
import { type MqadminSnapshots, snapshotsFromAdminTables } from './snapshots.ts';
import { caseNameOfIssue } from '../../doctor/rules/D19-versions/issues.ts';

/**
 * Derives the cluster's state by running the doctor on the input. If reading the configuration files throws a
 * `SetupError`, its message is added to `evidence.problems`.
 */
export function examine(found: FoundFiles, evidence: LogEvidence, version: string | null): ClusterState {
  const printed = snapshotsFromAdminTables(evidence.tables);
  const release = version ?? sharedRelease(printed);
  const clusters = configuredClusters(found, release, evidence.problems);
  const logged = confFilesFromLoggedSettings(evidence, release);
  const files = clusters.flatMap((cluster) => cluster.files);
  const configured = clusters.flatMap(({ brokers }) => brokers);
  const scope = commonRepairScope(configured.length > 0 ? configured : logged.filter(({ role }) => role === 'broker'));
  const ofFiles = diagnose(...clusters);
  const kinds = new Set(ofFiles.map(kindOf));
  const findings = [
    ...ofFiles,
    ...loggedFindings(logged, evidence.settings).filter((finding) => !kinds.has(kindOf(finding))),
  ];
  const issues = issuesOf(
    clusters.length > 0 ? clusters : [new Deployment(logged.filter(({ role }) => role === 'broker'))],
  );
  return {
    findings,
    issues,
    certainIssues: findings.flatMap((finding) => {
      const issue = issues.find((issue) => kindOf(finding) === `D19/${caseNameOfIssue(issue)}`);
      return issue !== undefined && finding.severity === 'error' ? { issue, finding } : [];
    }),
    inTables: tableFindings(printed),
    servers: [...files.map(settingsOfFile), ...[...evidence.settings.values()].flatMap(settingsOfLog)],
    scope: { mode: scope.mode, release: release ?? scope.release },
  };
}

function issuesOf(clusters: readonly Deployment[]): ClusterState['issues'] {
  const hits = clusters
    .flatMap(applicableIssuesOf)
    .filter(({ files }) => files.some(({ facts }) => facts.versionGiven));
  return [...new Set(hits.map(({ issue }) => issue))].filter(isConfirmed);
}

const kindOf = ({ rule, caseName }: Finding) => `${rule.id}/${caseName}`;

function sharedRelease({ snapshots }: MqadminSnapshots): string | null {
  const releases = new Set(snapshots.flatMap(({ brokers }) => brokers.flatMap(({ release }) => release ?? [])));
  return releases.size === 1 ? [...releases][0]! : null;
}

function configuredClusters(
  { base, configuration }: FoundFiles,
  release: string | null,
  problems: string[],
): readonly Deployment[] {
  if (configuration.length === 0) return [];
  const paths = configuration.map((file) => path.relative(base, file) || '.');
  try {
    return readDeployment({ base, paths, versions: release === null ? [] : [release] }).clusters;
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    problems.push(`the configuration files were not checked: ${error.message}`);
    return [];
  }
}

/**
 * Rules that logged settings cannot decide: a server never logs the unknown keys that D6 checks, nor the contents of
 * its accounts file.
 */
export const rulesUndecidableFromLogs = ['D6', 'D63/no-accounts'];

/**
 * Returns the doctor's findings in the logged settings, except those that depend on information that the logs may lack.
 */
function loggedFindings(files: readonly ConfFile[], settings: LogEvidence['settings']): Finding[] {
  if (files.length === 0) return [];
  const inLog = (server: string, line: number) => {
    const { file, fields } = settings.get(server)!;
    return { path: file, line: Math.max(line, fields.values().next().value!.line) };
  };
  const placed = (finding: Finding): Finding => {
    const { path: file, line } = inLog(finding.file, finding.line);
    return { ...finding, file, line, places: [] };
  };
  const isUndecidable = (finding: Finding) =>
    rulesUndecidableFromLogs.includes(finding.rule.id) || rulesUndecidableFromLogs.includes(kindOf(finding));
  // The logs rarely cover every server, so declare an unresolved start command. The doctor then reports no server as
  // missing.
  const unresolvedStarts = [{ path: files[0]!.path, line: 1 }];
  const certain = diagnose(new Deployment(files, [], [], [], null, [], unresolvedStarts)).filter(
    ({ assumption, follows, about }) => assumption === null && follows === null && about.harm !== 'release',
  );
  return certain.filter((finding) => settings.has(finding.file) && !isUndecidable(finding)).map(placed);
}

function tableFindings({ snapshots, places }: MqadminSnapshots): TableFinding[] {
  return snapshots
    .flatMap((snapshot) => diagnose(new Deployment([], [], [], [], snapshot)))
    .flatMap((finding) => {
      const place = places.get(finding.file);
      if (place === undefined || finding.about.harm !== 'now' || finding.follows !== null) return [];
      const others = finding.places.flatMap(({ path: server }) => places.get(server) ?? []);
      return [{ finding: { ...finding, file: place.file, line: place.line, places: [] }, places: [place, ...others] }];
    });
}

function settingsOfFile(file: ConfFile): ServerSettings {
  const valueOf = (key: string) =>
    file.readerOf(key) === undefined || file.isUnresolved(key) ? undefined : file.text(key).trim();
  return { role: file.role, valueOf };
}

function settingsOfLog(logged: LoggedSettings): ServerSettings[] {
  const role = guessRoleFromSettings(logged);
  const values = new Map(Array.from(logged.fields, ([field, { value }]) => [keyOfField(field), value.trim()]));
  return role === null ? [] : [{ role, valueOf: (key) => values.get(key) }];
}
