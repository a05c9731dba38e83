// The file that `--accept` names is a YAML list. Each entry has a `finding` in the form rule/case, a `reason`, and
// optionally a `file`. Entries for `rehearse` have `upgrade` in place of the rule.
import path from 'node:path';
import { z } from 'zod';
import { SetupError } from '../../base/errors.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { type Finding, findingLocations } from './diagnose.ts';

export const upgradeFindingPrefix = 'upgrade/';

const entry = z
  .strictObject({
    finding: z
      .string()
      .regex(
        /^(D\d+|upgrade)\/[\w.-]+$/,
        'must be a rule and its case, such as D2/single; doctor --strict and rehearse print them',
      ),
    file: z.string().min(1).optional(),
    reason: z.string().trim().min(1, 'must say why the finding is acceptable'),
  })
  .refine(({ finding, file }) => file === undefined || !finding.startsWith(upgradeFindingPrefix), {
    path: ['file'],
    error: 'must be left out, because this entry covers the whole upgrade',
  });

export type AcceptanceEntry = Readonly<z.output<typeof entry>>;

export interface AcceptedFinding {
  readonly finding: Finding;
  readonly reason: string;
}

interface Triage {
  readonly open: Finding[];
  readonly accepted: AcceptedFinding[];
  readonly unused: AcceptanceEntry[];
}

export const findingId = ({ rule, caseName }: Finding): string => `${rule.id}/${caseName}`;

export function readAcceptances(file: string, base: string): AcceptanceEntry[] {
  return readYaml(path.resolve(base, file), z.array(entry).nullable(), file) ?? [];
}

/**
 * Separates accepted findings from open ones. Each location of a finding is decided separately. The consequences of an
 * accepted finding stay open unless they are accepted too.
 */
export function separateAcceptedFindings(
  findings: readonly Finding[],
  acceptances: readonly AcceptanceEntry[],
  base: string,
): Triage {
  const open = new Map<Finding | null, Finding>();
  const accepted: AcceptedFinding[] = [];
  const unused = new Set(acceptances.filter(({ finding }) => !finding.startsWith(upgradeFindingPrefix)));
  for (const finding of findings) {
    const matching = acceptances.filter((acceptance) => acceptance.finding === findingId(finding));
    if (matching.length > 0 && finding.about.hidesFile)
      throw new SetupError(
        `${findingId(finding)} cannot be accepted, because it keeps ${finding.file} from being checked. Remove the entry, and fix the finding.`,
      );
    const byAcceptance = Map.groupBy(findingLocations(finding), (place) =>
      matching.find(({ file = place.path }) => path.resolve(base, file) === path.resolve(base, place.path)),
    );
    for (const [acceptance, [first, ...places]] of byAcceptance) {
      // A cause precedes its consequences in `findings`, so `open` already has the cause if that is still open.
      const part = {
        ...finding,
        file: first!.path,
        line: first!.line,
        places,
        follows: open.get(finding.follows) ?? null,
      };
      if (acceptance === undefined) open.set(finding, part);
      else {
        accepted.push({ finding: part, reason: acceptance.reason });
        unused.delete(acceptance);
      }
    }
  }
  return { open: [...open.values()], accepted, unused: [...unused] };
}
