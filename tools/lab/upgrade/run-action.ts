import { faults, clearAllFaults } from '../faults/faults.ts';
import { type FaultyServer, faultyProcess } from '../faults/faulty-server.ts';
import { existsSync } from 'node:fs';
import { mkdtemp, rename } from 'node:fs/promises';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { maskedSettingValue } from '../../base/secrets.ts';
import { keepAllMessagesSettings } from '../settings/keep-all-messages.ts';
import type { Profile } from '../settings/profile.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { PlanAction } from './action.ts';
import { brokersUpdatedBy, localCallOf, runAdminCall } from './commands/admin-call.ts';
import { localSettings } from './commands/local-values.ts';
import { copyRules, copyUsers } from './copy-users.ts';
import type { Load } from './load/load.ts';
import { isRunning, processOf, type Site, type SiteMember } from './site.ts';
import {
  clearStore,
  copyFiles,
  deleteFiles,
  storeAt,
  storeOf,
  storeOfStopped,
  type StoreLocation,
  seedStore,
} from './stores/store-files.ts';
import { unconvertStore } from './stores/store-conversion.ts';
import { roleOf } from './synchronous-replication.ts';
import type { Masters } from './script-step.ts';
import { placeholderValuesOf } from './instructions/placeholders.ts';
import { electBroker, forgetGroup } from './group-record.ts';
import { setAsideSuffix, setLeftoversAside } from './stores/leftovers.ts';

export interface ActionContext {
  readonly site: Site;
  readonly load: Load;
  readonly masters: Masters;
  readonly deadlines: Profile['deadlines'];
  /** Configuration of each member before the upgrade. */
  readonly originally: ReadonlyMap<SiteMember, Settings>;
  /** A process of this step is allowed to exit by itself. */
  readonly mayEnd: boolean;
}

const permission = { forbid: 4, allow: 6 } as const;

/**
 * Applies an action to one member and returns a description of what was done. The runner itself handles `wait`, `check`, `pause`
 * and `convert`.
 */
export async function runAction(action: PlanAction, member: SiteMember, context: ActionContext): Promise<string> {
  const { site, originally, deadlines } = context;
  const { prepared, name } = member;
  const process = processOf(member);
  switch (action.verb) {
    case 'start':
      if (isRunning(member)) return `${name} is already running`;
      await process.start(context.mayEnd);
      return `${name} started as ${prepared.target.name}`;
    case 'stop':
      if (!isRunning(member)) return `${name} was not running`;
      await process.stop(deadlines.stop);
      return `${name} stopped`;
    case 'upgrade':
      site.accountFiles.switchRelease(member, site[action.of]);
      return `${name} will run ${site[action.of].name} from its next start`;
    case 'set': {
      const keys = localSettings(action.of, site, placeholderValuesOf(site, member, context.masters));
      // The audit needs every message, so the lab's own settings for deleting them stay.
      const applied = without(keys, Object.keys(keepAllMessagesSettings));
      prepared.reconfigure({ config: { ...prepared.config, ...applied } });
      return `${name}: ${Object.entries(keys)
        .map(([key, value]) => `${key}=${maskedSettingValue(key, String(value))}`)
        .join(' ')}`;
    }
    case 'unset':
      prepared.reconfigure({ config: without(prepared.config, action.of) });
      return `${name}: removed ${action.of.join(', ')}`;
    case 'restore': {
      const before = originally.get(member)!;
      const kept = Object.fromEntries(
        action.of.flatMap((key) => (before[key] === undefined ? [] : [[key, before[key]]])),
      ) as Settings;
      prepared.reconfigure({ config: { ...without(prepared.config, action.of), ...kept } });
      return `${name}: restored ${action.of.join(', ')}`;
    }
    case 'forbid writes':
      return await permit(member, permission.forbid, context);
    case 'allow writes':
      return await permit(member, permission.allow, context);
    case 'suspend writes':
      return await changeLive(member, 'brokerPermission', String(permission.forbid), context);
    case 'mqadmin':
      return await administer(action.of, member, context);
    case 'elect':
      await electBroker(site, member);
      return `${name} was elected`;
    case 'set leftovers aside':
      return `${name}: ${await setLeftoversAside(member)} files set aside`;
    case 'forget group':
      await forgetGroup(site, member, { deadlineMs: deadlines.online });
      return `the controllers have forgotten ${member.group}`;
    case 'freeze':
      // A broker with id 0 and the role SLAVE in its file does not start.
      return await changeLive(member, 'brokerRole', 'SLAVE', context);
    case 'unfreeze':
      return await changeLive(member, 'brokerRole', roleOf(prepared.config), context);
    case 'add accounts':
      return site.accountFiles.addAccount(member);
    case 'copy accounts':
      return site.accountFiles.copyToOtherRelease(member);
    case 'copy users':
      return `${name}: ${await copyUsers(site, member)} users copied`;
    case 'copy rules':
      return `${name}: the rules of ${await copyRules(site, member)} users copied`;
    case 'copy':
      return `${name}: ${await copy(action.of, member, context)} files copied`;
    case 'seed':
      return `${name}: ${await seedStore(member, await site.servingMaster(member.group!))} files copied`;
    case 'keep':
      return `${name}: ${await copyFiles(storeOfStopped(member), keptStore(member))} files backed up`;
    case 'set backup aside': {
      const { root } = keptStore(member);
      if (existsSync(root)) await rename(root, await mkdtemp(root + setAsideSuffix));
      return `${name}: backup set aside`;
    }
    case 'unconvert':
      await unconvertStore(member);
      return `${name}: restored the old store`;
    case 'clear':
      if (context.masters.get(member.group ?? '') === member) context.load.giveUp(member.group!);
      return `${name}: ${await clearStore(member, action.of.except)} files removed`;
    case 'hit':
      await faults[action.of].inject(faultyMember(member, deadlines));
      return `${name} ${faults[action.of].what}`;
    case 'mend':
      await clearAllFaults(faultyMember(member, deadlines));
      return `${name} has recovered`;
    case 'delete':
      return `${name}: ${await deleteFiles(member, action.of)} files removed`;
    default:
      return '';
  }
}

/** A member's connections do not go through the lab's proxies, so link faults are unavailable. */
function faultyMember({ name, prepared }: SiteMember, deadlines: Profile['deadlines']): FaultyServer {
  const { process, internals } = prepared;
  return { name, internals, links: [], process: faultyProcess(process, deadlines) };
}

/** Sets the permission on the running broker and in the file for its next start, where a broker would also save it. */
async function permit(member: SiteMember, brokerPermission: number, { site }: ActionContext): Promise<string> {
  const { prepared, address, name } = member;
  if (isRunning(member))
    await site.operator.updateConfig('broker', address, 'brokerPermission', String(brokerPermission));
  prepared.reconfigure({ config: { ...prepared.config, brokerPermission } });
  return `${name}: brokerPermission=${brokerPermission}`;
}

async function administer(
  args: readonly string[],
  member: SiteMember,
  { site, masters }: ActionContext,
): Promise<string> {
  const call = localCallOf(args, site, placeholderValuesOf(site, member, masters));
  await runAdminCall(call, site);
  // A broker saves the change in its file, which the lab writes again at the next edit.
  for (const { prepared } of brokersUpdatedBy(call, site, (broker) => masters.get(broker.group!) === broker))
    prepared.reconfigure({ config: { ...prepared.config, [call.options.get('k')!]: call.options.get('v')! } });
  return `mqadmin ${call.command.name} succeeded`;
}

/** Changes a setting of the running process only. */
async function changeLive(member: SiteMember, key: string, value: string, { site }: ActionContext): Promise<string> {
  const { prepared, address, name } = member;
  if (!isRunning(member)) return `${name} is not running`;
  await site.operator.updateConfig('broker', address, key, value);
  prepared.reconfigure({ config: prepared.config });
  return `${name}: ${key}=${value}`;
}

async function copy(
  { from, only }: Extract<PlanAction, { verb: 'copy' }>['of'],
  member: SiteMember,
  context: ActionContext,
): Promise<number> {
  const to = storeOfStopped(member);
  if (from === 'kept') {
    // Remove the files that were written after the backup.
    if (only === undefined) await clearStore(member, []);
    return await copyFiles(keptStore(member), to, only);
  }
  const group = from === 'master' ? member.group : member.replaces;
  const source = context.masters.get(group ?? '');
  assert(source !== undefined && source !== member, `${member.name} has no ${from} to copy from`);
  // Configuration files may be copied from a running broker, but a log may not.
  const place = only?.every((pattern) => pattern.startsWith('config/')) ? storeOf(source) : storeOfStopped(source);
  return await copyFiles(place, to, only);
}

function keptStore(member: SiteMember): StoreLocation {
  return storeAt(path.join(member.prepared.folder, 'kept-store'));
}

function without(config: Settings, keys: readonly string[]): Settings {
  return Object.fromEntries(Object.entries(config).filter(([key]) => !keys.includes(key)));
}
