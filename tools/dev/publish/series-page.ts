// The table of the source patches, and their limits from `matrix/fixes/limits.yaml`.
import path from 'node:path';
import { z } from 'zod';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { patchBaseRelease, seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import { issueLink } from './known-issues-page.ts';

export const patchSeriesPageFile = path.join(projectRoot, 'docs/reference/patch-series.md');

export function patchSeriesPage(): string {
  const all = patchLimits();
  const rows = sourcePatches().map(({ name, number, file, subject, fixes }) => {
    const { caution, limits = '', otherModes = '' } = all[name] ?? {};
    return [
      `[${number}](../../${file})`,
      subject,
      fixes.map((id) => issueLink(id)).join(', '),
      `${caution === undefined ? '' : '[**Caution.**](../patches.md#known-limits)'} ${limits}`.trim(),
      otherModes,
    ];
  });
  return `# The patch series

*Generated from \`matrix/fixes\`.*

These ${rows.length} [patches for ${patchBaseRelease}](../patches.md) make build ${seriesDigest()}. Their limits were read in the source. Causes without a link
are unconfirmed in a real cluster, and described in \`matrix/known-issues/unconfirmed\`.

A patch changes a broker outside controller mode only if its cause exists there. "Other modes" says how it arises, and is empty for a patch that acts only in
controller mode. That column is model-labelled, from the source.

${markdownTable(['Patch', 'Subject', 'Causes', 'Limits', 'Other modes'], rows).join('\n')}
`;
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
