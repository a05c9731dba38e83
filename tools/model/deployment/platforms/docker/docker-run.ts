import path from 'node:path';
import { normalizedPath } from '../../place-on-machine.ts';
import { interpolateComposeVariables, missingEnvFilePlaceholders, parseEnvFile } from './compose-variables.ts';
import { type Container, parseVolumeMount, parsePublishedPorts, parseTmpfsMount } from './container.ts';
import type { FileAccess } from '../reader.ts';
import type { ShellLine } from '../shell/shell-piece.ts';
import type { ShellCommand } from '../shell/shell-text.ts';
import type { Mount, FileLocation, LocatedSetting } from '../workload.ts';

interface Option extends ShellLine {
  readonly name: string;
}

const longNames: Readonly<Record<string, string>> = {
  '-p': '--publish',
  '-v': '--volume',
  '-e': '--env',
  '-h': '--hostname',
  '-u': '--user',
  '-w': '--workdir',
  '--net': '--network',
  '--net-alias': '--network-alias',
};
const switches =
  /^--(detach|interactive|tty|rm|privileged|read-only|init|no-healthcheck|oom-kill-disable|publish-all|sig-proxy|quiet|disable-content-trust)$/;

export function containersFromDockerRun(
  commands: readonly ShellCommand[],
  script: string,
  around: FileAccess,
): Container[] {
  const runs = commands.flatMap(({ words }) => runOf(words) ?? []);
  const started = [...Map.groupBy(runs, identityOf).values()].map(([first]) => first!);
  return started.map((run) => containerOf(run, started, script, around));
}

interface Run {
  readonly line: number;
  readonly options: readonly Option[];
  readonly image: ShellLine;
  readonly command: readonly ShellLine[];
  readonly isRemovedOnStop: boolean;
  readonly hasInit: boolean;
  readonly engine: string;
}

/**
 * Returns a key for removing duplicate `docker run` commands. Otherwise identical commands with the same `--name` are
 * alternative ways to start one container, such as in the foreground and detached.
 */
function identityOf(run: Run): Run | string {
  const { options, image, command } = run;
  const words = [...options, image, ...command];
  if (
    !options.some(({ name }) => name === '--name') ||
    words.some(({ isUnresolved, text }) => isUnresolved && withFolder(text) === text)
  )
    return run;
  return JSON.stringify([options.map(({ name }) => name), words.map(({ text }) => text)]);
}

function runOf(words: readonly ShellLine[]): Run | null {
  const program = words.findIndex(({ text }) => /^(.*\/)?(docker|podman|nerdctl)$/.test(text));
  const verb = words.findIndex(({ text }, i) => i > program && /^(run|create)$/.test(text));
  if (program < 0 || verb < 0 || verb > program + 2) return null;
  const options: Option[] = [];
  let at = verb + 1;
  for (; words[at]?.text.startsWith('-'); at++) {
    const word = words[at]!;
    const [, long, attachedValue] =
      /^(--[\w-]+)=(.*)$/s.exec(word.text) ?? /^(-[pveuhw])([^a-z].*)$/s.exec(word.text) ?? [];
    if (long !== undefined) options.push({ ...word, name: longNames[long] ?? long, text: attachedValue! });
    else if (!switches.test(word.text) && !/^-[ditPq]+$/.test(word.text)) {
      // In combined short options such as `-dp 80:80`, the value belongs to the last letter.
      const name = word.text.startsWith('--') ? word.text : `-${word.text.at(-1)}`;
      const value = words[++at];
      if (value !== undefined) options.push({ ...value, name: longNames[name] ?? name });
    }
  }
  const image = words[at];
  if (image === undefined) return null;
  const isOn = (name: string) => words.slice(verb, at).some(({ text }) => text.replace(/=(true|1)$/, '') === name);
  const command = words.slice(at + 1);
  return {
    line: words[verb]!.line,
    options,
    image,
    command,
    isRemovedOnStop: isOn('--rm'),
    hasInit: isOn('--init'),
    engine: path.posix.basename(words[program]!.text),
  };
}

function containerOf(run: Run, all: readonly Run[], script: string, around: FileAccess): Container {
  const place = ({ line }: { readonly line: number }): FileLocation => ({ path: script, line });
  const folder = path.dirname(script);
  const values = (name: string) => run.options.filter((option) => option.name === name);
  const names = namesOf(run);
  const network = networkOf(run);
  const ports = values('--publish').map((option) =>
    option.isUnresolved ? null : parsePublishedPorts(option.text, place(option)),
  );
  const entry = values('--entrypoint');
  const words = [...entry, ...run.command];
  const workdir = values('--workdir').at(-1);
  const links = values('--link').map(({ text }) => text.split(':'));
  const peers = all.filter((other) => networkOf(other) === network).flatMap(namesOf);
  return {
    ...place(run),
    name: names[0] ?? run.image.text,
    names,
    // Docker's default bridge network resolves no container names except links.
    neighbours: [...links.map((link) => link.at(-1)!), ...(network === 'bridge' ? [] : peers), 'host.docker.internal'],
    image: run.image.text,
    imageAt: place(run.image),
    command:
      words.length === 0
        ? null
        : {
            ...place(words[0]!),
            words: words.map(({ text }) => text),
            lines: words.map(({ line }) => line),
            dropped: '',
          },
    ports: ports.flatMap((port) => port ?? []),
    hasUnresolvedPorts:
      ports.includes(null) || run.options.some(({ name, isUnresolved }) => isUnresolved && name === '--network'),
    mounts: [
      ...values('--volume').map((option) => inFolder(parseVolumeMount(withFolder(option.text), place(option)), folder)),
      ...values('--mount').map((option) => inFolder(longMount(withFolder(option.text), place(option)), folder)),
      ...values('--tmpfs').map((option) => parseTmpfsMount(option.text, place(option))),
    ],
    environment: [
      ...fromFiles(values('--env-file'), script, around),
      ...values('--env').map((option) => variableOf(option, script)),
    ],
    onHostNetwork: network === 'host',
    sharesNetwork: network.startsWith('container:'),
    uses: links.map(([name = '']) => name),
    isRemovedOnStop: run.isRemovedOnStop,
    hasInit: run.hasInit,
    ...(run.engine !== 'docker' && { engine: run.engine }),
    workingFolder: workdir && { ...place(workdir), folder: workdir.text },
    replicas: 1,
    user: values('--user')[0]?.text ?? null,
  };
}

function namesOf({ options }: Run): string[] {
  const order = ['--name', '--network-alias', '--hostname', '--ip'];
  return order.flatMap((name) => options.filter((option) => option.name === name).map(({ text }) => text));
}

function networkOf({ options }: Run): string {
  return options.findLast(({ name }) => name === '--network')?.text ?? 'bridge';
}

/** Replaces a leading `$PWD` or `$(pwd)` with `.`, the script's folder. */
function withFolder(text: string): string {
  return text.replace(/^((source|src|type=bind,source|type=bind,src)=)?(\$\{?PWD\}?|\$\(pwd\)|`pwd`)/, '$1.');
}

function inFolder(mount: Mount, folder: string): Mount {
  return mount.kind === 'file' && mount.source.startsWith('.')
    ? { ...mount, source: path.join(folder, mount.source) }
    : mount;
}

function longMount(text: string, place: FileLocation): Mount {
  const fields = new Map(text.split(',').map((field) => field.split('=') as [string, string | undefined]));
  const first = (...names: string[]) => names.flatMap((name) => fields.get(name) ?? [])[0] ?? '';
  const type = first('type');
  const isInMemory = type === 'tmpfs' || text.includes('volume-opt=type=tmpfs');
  const kind = type === 'bind' ? 'file' : isInMemory ? 'scratch' : 'volume';
  return {
    ...place,
    source: first('source', 'src'),
    target: normalizedPath(first('target', 'dst', 'destination')),
    kind,
  };
}

function variableOf({ text, line, isUnresolved }: Option, script: string): LocatedSetting {
  const [, key = text, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  return { path: script, line, key, value: value ?? `$${key}`, isUnresolved: isUnresolved || value === undefined };
}

function fromFiles(options: readonly Option[], script: string, around: FileAccess): LocatedSetting[] {
  return options.flatMap(({ text, line }) => {
    const file = path.join(path.dirname(script), interpolateComposeVariables(text, new Map()).text);
    const read = around.text(file);
    return read === null
      ? missingEnvFilePlaceholders(/^[/~$]/.test(text) ? text : file, { path: script, line })
      : parseEnvFile(read, file);
  });
}
