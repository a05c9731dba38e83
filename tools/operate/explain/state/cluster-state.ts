import type { Role } from '../../../model/deployment/role.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { RepairScope } from '../../../model/procedures/instructions.ts';
import type { Finding } from '../../doctor/diagnose.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { QuotedLine } from '../input/quote.ts';
import type { FoundFiles } from '../input/log-files.ts';

/** What the input's configuration files, logged settings and mqadmin tables show about the cluster. */
export interface ClusterState {
  /** The doctor's findings in the configuration files and in the logged settings. */
  readonly findings: readonly Finding[];
  /** The confirmed issues that can affect these settings. Empty if the release is unknown. */
  readonly issues: readonly KnownIssue[];
  /** The known issues that the doctor reports as errors, because these settings always cause them. */
  readonly certainIssues: readonly CertainIssue[];
  readonly inTables: readonly TableFinding[];
  readonly servers: readonly ServerSettings[];
  readonly scope: RepairScope;
}

export interface CertainIssue {
  readonly issue: KnownIssue;
  readonly finding: Finding;
}

export interface TableFinding {
  readonly finding: Finding;
  readonly places: readonly QuotedLine[];
}

export interface ServerSettings {
  readonly role: Role;
  /** Undefined if the input does not show the value. */
  readonly valueOf: (key: string) => string | undefined;
}

/**
 * Runs the doctor on the settings and mqadmin tables in the input. The doctor is imported only if there are any,
 * because loading its rules takes longer than reading a small log.
 */
export async function deriveClusterState(
  found: FoundFiles,
  evidence: LogEvidence,
  version: string | null,
): Promise<ClusterState> {
  if (found.configuration.length === 0 && evidence.settings.size === 0 && evidence.tables.isEmpty)
    return {
      findings: [],
      issues: [],
      certainIssues: [],
      inTables: [],
      servers: [],
      scope: { mode: null, release: version },
    };
  const { examine } = await import('./examine.ts');
  return examine(found, evidence, version);
}
