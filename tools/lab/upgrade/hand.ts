import path from 'node:path';
import { command, type Command, type Instruction, manual, type Part, prose } from './instruction.ts';
import type { ConfPlace, HostPath, Operations, ServerState } from './operations.ts';
import { type KeyChange, shownChanges } from './key-changes.ts';
import { fill, type Values } from './placeholders.ts';
import type { Verb } from './action.ts';
import { fillCommandLine, handOfSentence } from './legacy-sentences.ts';
import { switchlabArguments } from '../../base/text/own-command.ts';
import { undone } from './undone.ts';
import type { Hand, HandPart, OperationName } from './hand-schema.ts';

export interface HandContext {
  readonly verb: Verb;
  readonly operations: Operations;
  readonly values: Values;
  readonly state: ServerState;
  /** The plan upgrades this server at some step. */
  readonly isUpgraded: boolean;
  /** The changes that the forward step makes to the server's configuration. */
  readonly changes: readonly KeyChange[];
}

/** Expands a plan's instruction template into what an operator does for one server. */
export function instructionOf(written: Hand, context: HandContext): Instruction {
  const parts = typeof written === 'string' ? handOfSentence(written, context.verb) : written;
  return { host: context.operations.host, parts: parts.flatMap((part) => partsOf(part, context)) };
}

function partsOf(part: HandPart, context: HandContext): Part[] {
  if (typeof part !== 'string' && 'use' in part) return operationParts(part.use, context);
  const { operations, values } = context;
  const paths = JSON.stringify(part).match(pathPlaceholders);
  const store = paths === null ? undefined : operations.hostPath?.(values.store!);
  if (store === undefined) return filledParts(part, context);
  if (typeof part !== 'string') return onHost(part, paths!, store, context);
  const outside = store.path === null ? '' : ` On the host, it is ${store.description}.`;
  const where = ` ${values.store} is a path in the container.${outside}`;
  const text = fill(part, values);
  // A text that ends with a colon introduces a command, which already shows the host path.
  return [prose(paths!.includes('{store}') && !text.endsWith(':') ? text + where : text)];
}

const pathPlaceholders = /\{(?:master\.)?(?:store|conf)\}/g;

type Written = Exclude<HandPart, { readonly use: OperationName }>;

/** A command on a container's files runs on the host. If a host path is unknown, the command becomes a manual step. */
function onHost(
  part: Exclude<Written, string>,
  paths: readonly string[],
  store: HostPath,
  context: HandContext,
): Part[] {
  const { values } = context;
  // A shell line cannot specify its working folder.
  const isKnown = store.path !== null && (store.beside === undefined || !('shell' in part));
  if (isKnown && paths.every((one) => one === '{store}'))
    return filledParts(part, { ...context, values: { ...values, store: store.path } }).map((one) =>
      one.kind === 'command' && store.beside !== undefined ? Object.assign(one, { beside: store.beside }) : one,
    );
  const gaps = {
    store: `<store of ${values.name}>`,
    conf: `<configuration of ${values.name}>`,
    'master.store': `<store of ${values['master.name']}>`,
    'master.conf': `<configuration of ${values['master.name']}>`,
    'master.host': `<host of ${values['master.name']}>`,
  };
  const words =
    'shell' in part
      ? [part.shell]
      : 'read' in part
        ? part.read
        : [...part.run, ...(part.output === undefined ? [] : ['>', part.output])];
  const line = fill(words.join(' '), { ...values, ...gaps });
  return [
    manual('copy', `Fill in the paths as they are on the host (see "Open decisions"), and run: ${line}`, values.store),
  ];
}

function filledParts(part: Written, context: HandContext): Part[] {
  const { values } = context;
  if (typeof part === 'string') return [prose(fill(part, values))];
  if ('shell' in part) return [{ kind: 'shell', line: fillCommandLine(part.shell, values) }];
  if ('read' in part) return [{ ...commandOf(part.read, context), readOnly: true }];
  return [{ ...commandOf(part.run, context), ...(part.output !== undefined && { output: fill(part.output, values) }) }];
}

function commandOf([program, ...rest]: readonly string[], { operations, values, isUpgraded }: HandContext): Command {
  const args = rest.map((argument) => fill(argument, values));
  if (program === 'mqadmin') return operations.mqadmin(args, isUpgraded);
  if (program === 'switchlab')
    return command(operations.host, [...switchlabArguments(args[0] ?? ''), ...args.slice(1)]);
  return command(operations.host, [fill(program!, values), ...args]);
}

function operationParts(name: OperationName, { operations, state, changes, values }: HandContext): Part[] {
  const conf = operations.conf(state.isSwitched);
  const settings = (own: readonly KeyChange[]): Part[] => [
    { kind: 'settings', ...conf, changes: shownChanges(own, values) },
    ...(own.length === 0 ? [] : (operations.publishConf ?? [])),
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
      return settings(undone(changes));
    default:
      return confCopy(name === 'restore conf', conf, operations.host);
  }
}

/**
 * Backs up or restores a configuration file, which a broker rewrites after `updateBrokerConfig`. Not needed if the
 * configuration is part of another file, such as a ConfigMap.
 */
function confCopy(isRestored: boolean, { file, within, pathOnHost }: ConfPlace, host: string | null): Part[] {
  if (within !== null) return [];
  const own = pathOnHost ?? `./${path.basename(file)}`;
  const copy = `${own}.before-upgrade`;
  const place = pathOnHost === null ? { beside: file } : {};
  return isRestored
    ? [
        prose('Restore the configuration, which the broker may have rewritten:'),
        command(host, ['cp', '-p', copy, own], place),
      ]
    : [
        prose('Back up the configuration. If the file is writable, updateBrokerConfig makes the broker rewrite it:'),
        command(host, ['cp', '-p', own, copy], place),
      ];
}
