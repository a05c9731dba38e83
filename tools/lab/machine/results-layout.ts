import { existsSync, lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { readFileSlice } from './file-part.ts';
import { resultsMarkerFileName } from './results-marker.ts';

// The files that Switchlab writes into a result folder. A command that writes
// a new kind of file must add it here, or a second run with the same name is refused.

const anyOf = (...patterns: RegExp[]) => new RegExp(`^(?:${patterns.map(({ source }) => source).join('|')})$`, 's');

/**
 * Matches the subfolder of one run within a matrix, campaign or bisection, or of the rerun of failed scenarios. Such a
 * subfolder has the same layout as a top-level run.
 */
export const nestedRun = /^(?:(?:\d+-[\w.-]+|run-\w+|[\w.-]+-seed-\d+|again)\/)+/;

/** A server leaves files with these suffixes when it rewrites its configuration file. */
const backupSuffix = /(?<=\.conf)\.(?:bak|tmp)$/;

/** File managers create these files in any folder they open. They hold no user data. */
const metadata = /(?:^|\/)(?:\.DS_Store|Thumbs\.db)$/;

const fixedNames = anyOf(
  /lock|\.switchlab-results\.json/,
  /report\.(?:json|html|sarif|new)|journal\.ndjson|junit\.xml|known-failing\.txt|matrix\.(?:json|html)/,
  /settings(?:-\d+)?\.json|messages(?:-again)?(?:-\d+)?\.ndjson|(?:links|toxiproxy)\.log/,
  /(?:cluster|recovery|violations)\.json|(?:timeline|log-ends)\.ndjson|(?:checks|history)\.ndjson\.gz|(?:acknowledged|attempts|deliveries|progress|delayed\d+|CrashDrill\w+)\.jsonl/,
  /workload\/(?:attempts|deliveries|progress)\.jsonl/,
  /failures\.(?:feature|json|md)|failure-plan\.json|topology-[\w-]+\.yaml/,
  /(?:runbook|window)\.(?:md|html)|(?:rollback|findings)\.md|(?:steps|verdict|checksums)\.json|error\.txt/,
  /(?:played|failovers|reruns)\.ndjson|findings\.json(?:\.new)?|outcome\.txt|run-\w+\.feature|violation-\d+\/(?:scenario\.feature|report\.md)/,
  /(?:violation-\d+|replay-\w+)\/(?:story\.txt|schedule\.json|scenario\.feature|attempts\.jsonl|timeline\.ndjson|history\.ndjson\.gz|clients\.log|[a-z-]+-\d\.(?:conf|log))/,
);

/** A 5.1.0 broker saves changed settings beside its configuration file, under its cluster, group and id. */
const savedSettings = /[^/]+_[^/]+_\d+\.properties(?:\.bak)?/;

/** Files that are named after servers, hosts and scenarios. */
const variableNames = anyOf(
  savedSettings,
  /[^/]+\.(?:conf|log)/,
  /(?:scenarios|hosts|new-conf|new-controllers|site-\d+|[^/]+-logs)\/.+/,
);

/** The subset of `variableNames` that is accepted by name alone when the marker lists no files. */
const typicalNames = anyOf(
  /scenarios\/.+\.(?:conf|log|json|jsonl|ndjson|ndjson\.gz)/,
  new RegExp(`scenarios/.+/${savedSettings.source}`),
  /scenarios\/.+\/(?:hosts|logback\.xml|mqadmin-[^/]+\.txt|(?:stock-client|mqadmin|proxy|[^/]+-logs)\/.+)/,
  /new-conf\/.+\.(?:conf|properties|ya?ml|json)/,
  /new-controllers\/[^/]+\/(?:controller\.conf|docker-compose\.yml|controller\.yaml)/,
  /(?:site-\d+|[^/]+-logs)\/.+/,
);

const page =
  /^<!doctype html>\n<html lang="(?:en|zh-CN)"><head><meta charset="utf-8"><meta name="viewport"[^]*<\/title><style>/;

/** The first bytes of files that only Switchlab writes. */
export const signatures: Readonly<Record<string, RegExp>> = {
  'report.json': /^\{\s*"schema": ?\d+,\s*"run":/,
  'matrix.json': /^\{\s*"schema": ?\d+,\s*"run":/,
  'settings.json': /^\{\s*"target":[^]*"runFolder":/,
  'cluster.json': /^\{\s*"seed": \d+,\s*"versions":/,
  'timeline.ndjson': /^\{"atMs":\d+,/,
  'steps.json': /^\{\s*"version": \d+,\s*"title":[^]*"servers":/,
  'runbook.html': page,
  'played.ndjson': /^\{"schedule":/,
  'outcome.txt': /\nTo go on:\n/,
};

/** `signatures`, plus the first bytes of files with common names that other programs also use. */
const beginnings: Readonly<Record<string, RegExp>> = {
  ...signatures,
  'report.html': /^<!doctype html>\n<html lang="en"><head>.*Content-Security-Policy/,
  'junit.xml': /<testsuite name="conformance /,
  'report.sarif': /"switchlab conformance"/,
};

const temporaryHome = /\/(?:site-\d+|switchlab-\d+-\w+)\//;

const beginningBytes = 16 * 1024;

/** Whether a run could have written a file with this name, relative to the run's folder. */
export function isResultFileName(name: string): boolean {
  const original = name.replace(backupSuffix, '');
  return [original, original.replace(nestedRun, '')].some(
    (spelling) => fixedNames.test(spelling) || variableNames.test(spelling),
  );
}

export function isFileManagerMetadata(name: string): boolean {
  return metadata.test(name);
}

/**
 * Whether Switchlab wrote a file, based on its name and content. Used for result folders whose marker lists no files.
 */
export function looksLikeResult(folder: string, name: string): boolean {
  if (backupSuffix.test(name)) return looksLikeResult(folder, name.replace(backupSuffix, ''));
  const file = path.join(folder, name);
  const resultName = isResultFileName(name.replace(nestedRun, '')) ? name.replace(nestedRun, '') : name;
  if (typicalNames.test(resultName)) return true;
  // Accept an empty file too, because a full disk leaves empty files.
  if (fixedNames.test(resultName)) return beginnings[resultName]?.test(beginningOf(file)) !== false || isEmpty(file);
  const stem = file.replace(/\.\w+$/, '');
  const extension = path.extname(file);
  if (/^hosts\/[^/]+\.(?:md|html)$/.test(resultName)) return page.test(beginningOf(`${stem}.html`));
  if (resultName.includes('/') || !['.conf', '.log'].includes(extension)) return false;
  // A server's configuration or log is recognized by the temporary home folder that the lab gives every server.

  return temporaryHome.test(beginningOf(`${stem}.conf`)) || isEmpty(file);
}

/** Whether a result folder belongs to a campaign, or to a run that wrote nothing. */
export function isCampaignFolder(folder: string): boolean {
  const names = readdirSync(folder);
  const isOfCampaign = (name: string) =>
    /^(?:(?:played|failovers)\.ndjson|outcome\.txt|run-\w+(?:\.feature)?|violation-0|replay-\w+)$/.test(name);
  return (
    names.some(isOfCampaign) ||
    names.every((name) => name === 'lock' || name === resultsMarkerFileName || isFileManagerMetadata(name))
  );
}

function isEmpty(file: string): boolean {
  return lstatSync(file, { throwIfNoEntry: false })?.size === 0;
}

/** The first bytes of a regular file. Empty for anything else. */
export function beginningOf(file: string): string {
  return existsSync(file) && lstatSync(file).isFile() ? readFileSlice(file, 0, beginningBytes) : '';
}
