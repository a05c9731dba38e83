import path from 'node:path';
import { composeReader, mergeFound, networksOf } from '../docker/compose.ts';
import type { Container } from '../docker/container.ts';
import { readContainers } from '../docker/container-found.ts';
import { containersOf } from '../docker/docker-run.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import { hasUnresolvedSettings, settingsIn, type WrittenFile, writtenFiles } from './shell-files.ts';
import { commandsIn } from './script-text.ts';
import { flattened, isDistributionScript } from './commands.ts';
import { unfollowedIn } from './unfollowed.ts';
import { startsIn } from './starts.ts';
import type { ReaderResult, FoundConf, SourceText } from '../workload.ts';

const ofRocketMq =
  /rocketmq|mqbroker|mqnamesrv|mqcontroller|broker\w*\.(conf|properties)|brokerName|namesrvAddr|controllerDLeger/i;

/** Reads scripts and systemd units: the files that they write, and the containers and programs that they start. */
export const shellReader: SourceReader = {
  accepts: (name, text) =>
    (/\.(sh|bash|cmd|bat|service)$/i.test(name) || /^#!.*sh\b/.test(text)) && ofRocketMq.test(text),
  read(files, around) {
    const scripts = new Set(
      [...files.map((file) => file.path), ...(around.others ?? [])].map((file) => path.basename(file)),
    );
    return mergeFound(
      files.flatMap((file) => (isDistributionScript(file.path, file.text) ? [] : readScript(file, scripts, around))),
    );
  },
};

function readScript(
  { path: script, text }: SourceText,
  scripts: ReadonlySet<string>,
  around: FileAccess,
): ReaderResult {
  const commands = commandsIn(script, text);
  const written = writtenFiles(commands);
  const taken = new Set<WrittenFile>();
  const run = withWritten(containersOf(commands, script, around), '.', written, taken);
  const composed = written.flatMap((file) =>
    networksOf(composeFile(file, script), around).networks.map((containers) =>
      withWritten(containers, path.dirname(file.path), written, taken),
    ),
  );
  const alone = written.filter((file) => !taken.has(file)).map((file) => writtenConf(file, script));
  const inContainers = [run, ...composed].map((containers) => readContainers(containers, around));
  const started = startsIn(script, commands, alone, around);
  const read = new Set(started.confs.map(({ within }) => within));
  const others = alone.filter(({ within }) => !read.has(within) && /\.(conf|properties|cnf)$/.test(within!));
  const ofScript = {
    confs: others,
    workloads: [],
    leftOut: [],
    scripts: [{ path: script, commands: flattened(commands) }],
  };
  const found = mergeFound([ofScript, { workloads: [], ...started }, ...inContainers]);
  const containerLines = [run, ...composed].flat().map(({ line }) => line);
  return mergeFound([found], unfollowedIn(script, commands, found, containerLines, scripts));
}

/** A Compose file from a here-document, padded so that its line numbers match the script's. */
function composeFile({ path: name, lines }: WrittenFile, script: string): SourceText[] {
  const [first] = lines;
  const text = lines.map((line) => line.text).join('\n');
  if (first === undefined || !composeReader.accepts(path.basename(name), text)) return [];
  return [{ path: script, text: '\n'.repeat(first.line - 1) + text }];
}

/** Attaches the files that the script writes to the mounts that use them. `folder` is the base of the mounts' paths. */
function withWritten(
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
    // The Compose file exists only once the script has run, so the call cannot be repeated on its own.
    const call = container.compose && { compose: { ...container.compose, script: container, isUnresolved: true } };
    return { ...container, mounts, ...call };
  });
}

function writtenConf({ path: within, line, lines, isAddition }: WrittenFile, script: string): FoundConf {
  const isPartial = isAddition || hasUnresolvedSettings(lines);
  const pairs = settingsIn(lines);
  return { path: script, within, line, role: null, pairs, isPartial, version: null, workload: null };
}
