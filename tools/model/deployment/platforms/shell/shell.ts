import path from 'node:path';
import { composeReader, mergeReaderResults, readContainersByProject } from '../docker/compose.ts';
import type { Container } from '../docker/container.ts';
import { readContainers } from '../docker/container-found.ts';
import { containersFromDockerRun } from '../docker/docker-run.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import { hasUnresolvedSettings, parseSettingsFromLines, type WrittenFile, writtenFiles } from './shell-files.ts';
import { withEnvironmentFiles } from './environment-files.ts';
import { isSystemdUnit, parseScriptCommands } from './script-text.ts';
import { expandNestedCommands, isDistributionScript } from './commands.ts';
import { reportUnanalyzedCommands } from './unfollowed.ts';
import { findDirectServerStarts } from './starts.ts';
import type { ReaderResult, FoundConf, SourceText } from '../workload.ts';

const rocketMqPattern =
  /rocketmq|mqbroker|mqnamesrv|mqcontroller|broker\w*\.(conf|properties)|brokerName|namesrvAddr|controllerDLeger/i;

/** Reads scripts and systemd units: the files that they write, and the containers and programs that they start. */
export const shellReader: SourceReader = {
  accepts: (name, text) =>
    (/\.(sh|bash|cmd|bat|service)$/i.test(name) || /^#!.*sh\b/.test(text)) && rocketMqPattern.test(text),
  read(files, around) {
    const scripts = new Set(
      [...files.map((file) => file.path), ...(around.others ?? [])].map((file) => path.basename(file)),
    );
    return mergeReaderResults(
      files.flatMap((file) => (isDistributionScript(file.path, file.text) ? [] : readScript(file, scripts, around))),
    );
  },
};

function readScript(
  { path: script, text }: SourceText,
  scripts: ReadonlySet<string>,
  around: FileAccess,
): ReaderResult {
  const commands = parseScriptCommands(
    script,
    isSystemdUnit(script) ? withEnvironmentFiles(script, text, around) : text,
  );
  const written = writtenFiles(commands);
  const taken = new Set<WrittenFile>();
  const run = attachWrittenFiles(containersFromDockerRun(commands, script, around), '.', written, taken);
  const composed = written.flatMap((file) =>
    readContainersByProject(composeFile(file, script), around).networks.map((containers) =>
      attachWrittenFiles(containers, path.dirname(file.path), written, taken),
    ),
  );
  const alone = written.filter((file) => !taken.has(file)).map((file) => writtenConf(file, script));
  const inContainers = [run, ...composed].map((containers) => readContainers(containers, around));
  const started = findDirectServerStarts(script, commands, alone, around);
  const read = new Set(started.confs.map(({ within }) => within));
  const others = alone.filter(({ within }) => !read.has(within) && /\.(conf|properties|cnf)$/.test(within!));
  const ofScript = {
    confs: others,
    workloads: [],
    leftOut: [],
    scripts: [{ path: script, commands: expandNestedCommands(commands) }],
  };
  const found = mergeReaderResults([ofScript, { workloads: [], ...started }, ...inContainers]);
  const containerLines = [run, ...composed].flat().map(({ line }) => line);
  return mergeReaderResults([found], reportUnanalyzedCommands(script, commands, found, containerLines, scripts));
}

/** A Compose file from a here-document, padded so that its line numbers match the script's. */
function composeFile({ path: name, lines }: WrittenFile, script: string): SourceText[] {
  const [first] = lines;
  const text = lines.map((line) => line.text).join('\n');
  if (first === undefined || !composeReader.accepts(path.basename(name), text)) return [];
  return [{ path: script, text: '\n'.repeat(first.line - 1) + text }];
}

/** Attaches the files that the script writes to the mounts that use them. `folder` is the base of the mounts' paths. */
function attachWrittenFiles(
  containers: readonly Container[],
  folder: string,
  written: readonly WrittenFile[],
  taken: Set<WrittenFile>,
): Container[] {
  return containers.map((container) => {
    const here = path.dirname(container.path);
    const mounts = container.mounts.map((mount) => {
      const source = path.relative(here, mount.source);
      const isSource = (file: WrittenFile) => file.path === mount.source || path.relative(folder, file.path) === source;
      const file = mount.kind === 'file' ? written.findLast(isSource) : undefined;
      if (file === undefined) return mount;
      taken.add(file);
      return Object.assign(mount, { lines: file.lines });
    });
    // The Compose file exists only after the script has run, so mark the Compose command as unresolved: it cannot be
    // rerun without the script.
    const call = container.compose && { compose: { ...container.compose, script: container, isUnresolved: true } };
    return { ...container, mounts, ...call };
  });
}

function writtenConf({ path: within, line, lines, isAddition }: WrittenFile, script: string): FoundConf {
  const isPartial = isAddition || hasUnresolvedSettings(lines);
  const pairs = parseSettingsFromLines(lines);
  return { path: script, within, line, role: null, pairs, isPartial, version: null, workload: null };
}
