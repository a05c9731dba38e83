// Classifies shell commands without interpreting them. The lists name commands that are known to be harmless, so an
// unlisted program can only make the doctor's findings less certain.
import path from 'node:path';
import { mentionsServer } from '../mentions.ts';
import { readShell, type ShellCommand } from './shell-text.ts';

/**
 * Matches commands that execute their arguments. In the arguments of any other command, such as `cp` or `grep`, a
 * program's name is just data.
 */
export const launcherCommandPattern =
  /^(nohup|(ba|da|a|z|k)?sh|exec|sudo|su|runuser|gosu|env|setsid|numactl|taskset|nice|ionice|time|daemon|ssh|start|call|cmd(\.exe)?|if|[A-Za-z_]\w*=.*)$/is;

/** Programs that start no server, and write to no file unless their output is redirected. */
const inert =
  /^(|\[\[?|test|echo|printf|cat|head|tail|e?grep|ls|diff|wc|ps|pgrep|pkill|kill|killall|chmod|chown|chgrp|cd|mkdir|touch|rm|export|local|readonly|declare|case|sleep|true|systemctl|mqadmin|mqshutdown)$/;

/** Programs that copy or move a file without changing its content. */
export const copyCommandPattern = /^(cp|mv|ln|scp|rsync|install|x?copy|add)$/i;

const engine = /^(docker|podman|nerdctl)(-compose)?$/;

/** Demo scripts of the RocketMQ distribution, which are not used to run real clusters. */
const demoScript = /^(play|fast-try[\w-]*)\.(sh|cmd)$/;
const programScript =
  /^(run(broker|server)[\w-]*|tools|os|mq(admin|shutdown|broker|brokercontainer|namesrv|controller|proxy))(\.(sh|cmd|numanode\d))?$/;

/**
 * Whether a file is one of the distribution's `bin` scripts. Users' scripts can have the same names, so the licence
 * header is checked too.
 */
export function isDistributionScript(file: string, text: string): boolean {
  const name = path.basename(file);
  return demoScript.test(name) || (programScript.test(name) && text.includes('Licensed to the Apache Software'));
}

/**
 * Returns the name of the program that a command runs, skipping launchers such as `nohup sh`. The name is empty if the
 * command only assigns variables.
 */
export function programName({ words }: Pick<ShellCommand, 'words'>): string {
  const isPrefix = (text: string) =>
    launcherCommandPattern.test(text) ||
    launcherCommandPattern.test(path.posix.basename(text)) ||
    /^(-|(eval|source|\.)$)/.test(text);
  return path.posix.basename(words.find(({ text }) => !isPrefix(text))?.text ?? '');
}

export const isHarmlessCommand = (command: ShellCommand) => inert.test(programName(command));

export const isContainerEngineCommand = (command: ShellCommand) => engine.test(programName(command));

/** Replaces each command such as `sh -c "a; b"` or `ssh host "a; b"` with the commands in its arguments. */
export function expandNestedCommands(commands: readonly ShellCommand[]): ShellCommand[] {
  return commands.flatMap((command) => {
    const [first, ...rest] = command.words;
    const isLaunched = first !== undefined && launcherCommandPattern.test(path.posix.basename(first.text));
    const last = rest.at(-1);
    const isScript = last !== undefined && /\s/.test(last.text);
    const takesScript = first?.text === 'ssh' || /^-[a-z]*c$/.test(rest.at(-2)?.text ?? '');
    if (!isLaunched || !isScript || !takesScript) return [command];
    return Array.from(expandNestedCommands(readShell(last.text)), (inner) => ({
      ...inner,
      line: command.line,
      isInLoop: command.isInLoop || inner.isInLoop,
    }));
  });
}

/** Converts the words of a container's command into the shell commands that it runs, expanding `sh -c "…"`. */
export function parseContainerCommand(words: readonly string[], line: number): ShellCommand[] {
  const placedWords = words.map((text) => ({ text, line, isUnresolved: false }));
  return expandNestedCommands([{ line, words: placedWords, outputs: [], input: null, isPiped: false }]);
}

/**
 * Whether the command's effects are unknown, because its program is a script or is determined only at run time. Such a
 * command can do anything.
 */
export function hasUnknownEffects(command: ShellCommand): boolean {
  const name = programName(command);
  if (name === '$0') return false;
  const isScript = /\.(sh|bash|py|pl|rb|cmd|bat|ps1)$/i.test(name);
  return /[$`]/.test(name) || (isScript && !programScript.test(name) && name !== 'docker-entrypoint.sh');
}

/**
 * Whether a command may start a server in a way that the doctor cannot analyze, such as through `screen`, `xargs` or
 * `java`.
 */
export function mayStartServer(command: ShellCommand): boolean {
  const { words, input } = command;
  // A here-document that mentions a server may be a systemd unit, a manifest or a script for another host.
  if (input?.some(({ text }) => mentionsServer(text))) return true;
  const text = words.map((word) => word.text).join(' ');
  if (isContainerEngineCommand(command)) return /\s(run|create|exec)\s/.test(text) && mentionsServer(text);
  const name = programName(command);
  return (
    !isHarmlessCommand(command) && !copyCommandPattern.test(name) && !/^(sed|awk)$/.test(name) && mentionsServer(text)
  );
}
