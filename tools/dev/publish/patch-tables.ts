// The generated parts of the page about the source patches. Their limits come from `matrix/fixes/limits.yaml`.
import path from 'node:path';
import { z } from 'zod';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { evidenceOf } from '../../model/known-issues/evidence.ts';
import type { KnownIssue } from '../../model/known-issues/known-issue.ts';
import { patchBaseRelease, seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import { countObservedLossCauses, unpatchedLossCauses } from '../../model/known-issues/remaining-causes.ts';
import { issueLinkFromDocs } from './known-issues-page.ts';

export function patchSeriesTable(): string {
  const all = patchLimits();
  const rows = sourcePatches().map(({ name, number, file, subject, fixes }) => {
    const { caution, limits = '', otherModes = '' } = all[name] ?? {};
    return [
      `[${number}](../${file})`,
      subject,
      fixes.map((id) => issueLinkFromDocs(id)).join(', '),
      `${caution === undefined ? '' : '[**Caution.**](#known-limits)'} ${limits}`.trim(),
      otherModes,
    ];
  });
  const table = markdownTable(['Patch', 'Subject', 'Causes', 'Limits', 'Other modes'], rows).join('\n');
  return `These ${rows.length} patches make build ${seriesDigest()}.\n\n${table}`;
}

export function unpatchedLossesText(): string {
  const { stock, patched } = countObservedLossCauses();
  const { seen = [], read = [] } = Object.groupBy(unpatchedLossCauses(), (cause) =>
    evidenceOf(cause).level === 'read' ? 'read' : 'seen',
  );
  const links = (issues: readonly KnownIssue[]) => issues.map(({ id }) => issueLinkFromDocs(id)).join(', ') || 'none';
  return `Of the ${stock} causes of data loss in controller mode that affect ${patchBaseRelease} and were seen on a server, ${patched} have no patch:
${links(seen)}.

These have no patch either, but were only read in the source or in a report:
${links(read)}.`;
}

/** Returns a table of the patches' limitations that an operator must know before installing them. */
export function patchCautionsTable(): string {
  const all = patchLimits();
  const rows = sourcePatches().flatMap(({ name, number }) => {
    const caution = all[name]?.caution;
    return caution === undefined ? [] : [[String(number), caution]];
  });
  return markdownTable(['Patch', 'Caution'], rows).join('\n');
}

function patchLimits() {
  const names = z.enum(sourcePatches().map(({ name }) => name));
  const entry = z.strictObject({
    caution: textSchema.optional(),
    limits: textSchema.optional(),
    otherModes: textSchema.optional(),
  });
  return readYaml(path.join(projectRoot, 'matrix/fixes/limits.yaml'), z.partialRecord(names, entry));
}
