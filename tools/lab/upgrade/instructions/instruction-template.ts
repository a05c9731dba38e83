import { t, translated } from '../../../base/text/language.ts';
import {
  command,
  type CommandPart,
  type Instruction,
  manualWorkPart,
  type InstructionPart,
  textPart,
} from './instruction.ts';
import { electMasterInstruction } from './election-command.ts';
import { renameLeftoversInstruction } from './leftover-commands.ts';
import { logCopyCommands } from './log-copy.ts';
import { type KeyChange, changesForDisplay } from './key-changes.ts';
import { fillPlaceholders } from './placeholders.ts';
import type { InstructionContext } from './instruction-context.ts';
import type { HostPath } from './operations.ts';
import { fillCommandLine } from './command-line.ts';
import { shellQuoted, switchlabCommandPrefix } from '../../../base/text/own-command.ts';
import { reversedChanges } from './reversed-changes.ts';
import {
  configCopyInstruction,
  liveUpdateInstruction,
  permissionEditInstruction,
  permissionUpdateInstruction,
} from './write-permission.ts';
import type { TemplatePart, OperationName } from './instruction-schema.ts';

export function fillInstructionTemplate(parts: readonly TemplatePart[], context: InstructionContext): Instruction {
  const { host, withholdGuesses } = context.operations;
  const filled = parts.flatMap((part) => partsOf(part, context));
  return { host, parts: withholdGuesses?.(filled) ?? filled };
}

function partsOf(part: TemplatePart, context: InstructionContext): InstructionPart[] {
  if (typeof part !== 'string' && 'use' in part) return operationParts(part.use, context);
  const { operations, values } = context;
  const paths = JSON.stringify(part).match(pathPlaceholders);
  const store = paths === null ? undefined : operations.hostPath?.(values.store!);
  if (store === undefined) return filledParts(part, context);
  if (typeof part !== 'string') return onHost(part, paths!, context);
  const outside = store.path === null ? '' : t` On the host, it is ${store.description}.`;
  const where = t` ${values.store} is a path in the container.${outside}`;
  const text = fillPlaceholders(translated(part), values);
  // A text that ends with a colon introduces a command, which already shows the host path.
  return [textPart(paths!.includes('{store}') && !part.endsWith(':') ? text + where : text)];
}

const pathPlaceholders = /\{(?:master\.)?(?:store|conf|commitLog|epochFile|folder)\}/g;

type LiteralTemplatePart = Exclude<TemplatePart, { readonly use: OperationName }>;

/**
 * Rewrites a command on a container's files to use their paths on the host, where the command runs. If a host path is
 * unknown, the command becomes a manual step.
 */
function onHost(
  part: Exclude<LiteralTemplatePart, string>,
  paths: readonly string[],
  context: InstructionContext,
): InstructionPart[] {
  const { values } = context;
  const names = paths.map((placeholderText) => placeholderText.slice(1, -1));
  const places = names.map((name) => hostPathFor(name, context));
  const beside = places.find((place) => place?.beside !== undefined)?.beside;
  // All relative paths must have the same base folder, because a command has only one working folder. A shell line
  // cannot specify a working folder at all.
  const isKnown = places.every((place) => place?.path && (place.beside ?? beside) === beside);
  if (isKnown && (beside === undefined || !('shell' in part))) {
    const hostPaths = Object.fromEntries(names.map((name, i) => [name, places[i]!.path!]));
    return filledParts(withMasterHost(part, context), { ...context, values: { ...values, ...hostPaths } }).map(
      (filledPart) =>
        filledPart.kind === 'command' && beside !== undefined ? Object.assign(filledPart, { beside }) : filledPart,
    );
  }
  const ownerOf = (name: string) => values[name.startsWith('master.') ? 'master.name' : 'name'];
  const gaps = {
    ...Object.fromEntries(names.map((name) => [name, `<${values[name]} of ${ownerOf(name)}>`])),
    store: `<store of ${values.name}>`,
    conf: `<configuration of ${values.name}>`,
    'master.store': `<store of ${values['master.name']}>`,
    'master.conf': `<configuration of ${values['master.name']}>`,
    'master.host': `<host of ${values['master.name']}>`,
  };
  if ('shell' in part && part.shell.includes('\n'))
    return [
      manualWorkPart(
        'copy',
        t`Fill in the paths as they are on the host (see "Open decisions"), and run:`,
        values.store,
      ),
      { kind: 'shell', line: fillCommandLine(part.shell, { ...values, ...gaps }) },
    ];
  const words =
    'shell' in part
      ? [part.shell]
      : 'read' in part
        ? part.read
        : [...part.run.map(withoutGlob), ...(part.output === undefined ? [] : ['>', part.output])];
  const line = fillPlaceholders(words.join(' '), { ...values, ...gaps });
  return [
    manualWorkPart(
      'copy',
      t`Fill in the paths as they are on the host (see "Open decisions"), and run: ${line}`,
      values.store,
    ),
  ];
}

/**
 * Returns the host path for a placeholder that names a path in the container of the server or its master. Returns null
 * if there is no usable one.
 */
function hostPathFor(name: string, { values, operations, masterOperations }: InstructionContext): HostPath | null {
  if (name.endsWith('conf')) return null;
  if (!name.startsWith('master.')) return operations.hostPath!(values[name] ?? '');
  const place = masterOperations?.hostPath?.(values[name] ?? '') ?? null;
  if (masterOperations?.host === operations.host) return place;
  // A path on another host is of use only if it is absolute, and the host has a name.
  return masterOperations?.host == null || place?.beside !== undefined ? null : place;
}

/**
 * Replaces the `{master.host}:` prefix with the host of the master's container, where its files are. Removes the prefix
 * if the command runs on that same host.
 */
function withMasterHost(
  part: Exclude<LiteralTemplatePart, string>,
  { operations, masterOperations }: InstructionContext,
): LiteralTemplatePart {
  const host = masterOperations?.host ?? null;
  const prefix = host === null || host === operations.host ? '' : `${host}:`;
  return 'run' in part ? { ...part, run: part.run.map((word) => word.replace('{master.host}:', () => prefix)) } : part;
}

const withoutGlob = (word: string) => (word.includes('*') ? shellQuoted(word) : word);

function filledParts(part: LiteralTemplatePart, context: InstructionContext): InstructionPart[] {
  const { values } = context;
  if (typeof part === 'string') return [textPart(fillPlaceholders(translated(part), values))];
  if ('shell' in part) return [{ kind: 'shell', line: fillCommandLine(part.shell, values) }];
  if ('read' in part) return [{ ...commandOf(part.read, context), readOnly: true }];
  return [
    {
      ...commandOf(part.run, context),
      ...(part.output !== undefined && { output: fillPlaceholders(part.output, values) }),
    },
  ];
}

function commandOf(
  [program, ...rest]: readonly string[],
  { operations, values, isUpgraded }: InstructionContext,
): CommandPart {
  const args = rest.map((argument) => fillPlaceholders(argument, values));
  if (program === 'mqadmin') return operations.mqadmin(args, isUpgraded);
  if (program === 'switchlab')
    return command(operations.host, [...switchlabCommandPrefix(args[0] ?? ''), ...args.slice(1)]);
  return command(operations.host, [fillPlaceholders(program!, values), ...args]);
}

const accountsByHand = () =>
  t`Make sure that the new release will read plain_acl.yml, acl/ and tools.yml as they are now. If its conf folder or image has copies of them, update those.`;

function operationParts(name: OperationName, context: InstructionContext): InstructionPart[] {
  const { operations, state, changes, values } = context;
  const conf = operations.conf(state.isSwitched);
  const settings = (keyChanges: readonly KeyChange[]): InstructionPart[] => [
    { kind: 'settings', ...conf, changes: changesForDisplay(keyChanges, values) },
    ...(keyChanges.length === 0 ? [] : (operations.publishConf ?? [])),
  ];
  switch (name) {
    case 'stop':
      return operations.stop(state);
    case 'start':
      return operations.start(state);
    case 'new release':
      return operations.switchTo('new', state);
    case 'old release':
      return operations.switchTo('old', state);
    case 'change':
      return settings(changes);
    case 'undo':
      return settings(reversedChanges(changes));
    case 'forbid writes':
      return permissionUpdateInstruction('4', context);
    case 'allow writes':
      return permissionUpdateInstruction('6', context);
    case 'keep writes forbidden':
      return permissionEditInstruction('4', context);
    case 'freeze':
      return liveUpdateInstruction(t`Freeze the log of ${values.name}:`, 'brokerRole', 'SLAVE', context);
    case 'unfreeze':
      return liveUpdateInstruction(t`Let ${values.name} append again:`, 'brokerRole', context.givenRole, context);
    case 'elect':
      return electMasterInstruction(context);
    case 'set leftovers aside':
      return renameLeftoversInstruction(context.member);
    case 'copy log':
      return logCopyCommands(values).flatMap(({ run, values: commandValues }) =>
        partsOf({ run }, { ...context, values: { ...values, ...commandValues } }),
      );
    case 'copy accounts':
      return [...(operations.copyAccounts ?? [manualWorkPart('copy', accountsByHand())])];
    default:
      return configCopyInstruction(name === 'restore conf' ? 'restore' : 'back up', 'before-upgrade', context);
  }
}
