import { readShell, type ShellCommand } from './shell-text.ts';

export const isWindowsScript = (name: string) => /\.(cmd|bat)$/i.test(name);
export const isScriptName = (name: string) => /\.(sh|bash|cmd|bat|service|mk)$|^(makefile|justfile)$/i.test(name);
export const isSystemdUnit = (name: string) => /\.service$/i.test(name);

/** Parses the commands of a shell script, a `.cmd` file or a systemd unit, keeping their line numbers. */
export function parseScriptCommands(name: string, text: string): ShellCommand[] {
  if (isWindowsScript(name)) return readShell(asShell(text, windowsLineToShell));
  return readShell(isSystemdUnit(name) ? asShell(text.replace(/^﻿/, ''), createUnitLineTranslator()) : text);
}

function asShell(text: string, translate: (line: string) => string): string {
  return text
    .split(/\r\n?|\n/)
    .map(translate)
    .join('\n');
}

function windowsLineToShell(written: string): string {
  const line = written.trim().replace(/^@+\s*/, '');
  if (/^(rem\b|:)/i.test(line)) return '';
  const plain = line
    .replaceAll("'", '')
    .replaceAll('\\', '/')
    .replace(/\^$/, '\\')
    .replaceAll('^', '')
    .replaceAll(/%~dp0\/?/gi, './')
    .replaceAll(/%(\w+)%/g, '$${$1}')
    .replaceAll(/%([\d*])/g, '$$$1');
  const [, name, value] = /^set\s+"?(\w+)=(.*?)"?$/i.exec(plain) ?? [];
  return name === undefined ? plain : `${name}="${value}"`;
}

/**
 * Returns a function that translates a systemd unit's start commands, Environment and WorkingDirectory to shell, line
 * by line. Specifiers such as `%i` become variables.
 */
function createUnitLineTranslator(): (line: string) => string {
  let isContinued = false;
  return (written) => {
    const line = written.trim();
    const [, key = '', value = ''] = /^(ExecStart(?:Pre)?|Environment|WorkingDirectory)\s*=\s*(.*)$/.exec(line) ?? [];
    const commandText = isContinued ? line : value.replace(/^[-@:+!]+/, '');
    if (!isContinued && key === '') return '';
    const verb = { Environment: 'export ', WorkingDirectory: 'cd ' }[key] ?? '';
    isContinued = line.endsWith('\\');
    return `${verb}${commandText.replaceAll(/%([a-zA-Z])/g, '$${$1}')}`;
  };
}
