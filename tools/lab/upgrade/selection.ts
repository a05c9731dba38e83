// Resolves the selectors of a plan to the members of a site.

import type { PlanStage } from './plan.ts';
import type { Masters } from './script-step.ts';
import type { StageSelector, StepSelector } from './selectors.ts';
import { type Site, type SiteMember, hostsController } from './site.ts';
import { isFolderRenamed } from './release-ranges.ts';

export interface Place {
  /** The member that the stage runs for, or null if it runs for a group or once. */
  readonly member: SiteMember | null;
  readonly groups: readonly string[];
}

export function placesOf({ for: selector }: PlanStage, site: Site, masters: Masters): Place[] {
  const groups = site.groups(false);
  const running = site.members.filter(({ joins }) => !joins);
  const forEach = (accept: (member: SiteMember) => boolean) =>
    running.filter(accept).map((member) => ({ member, groups: member.group === null ? groups : [member.group] }));
  const isMaster = (member: SiteMember) => masters.get(member.group ?? '') === member;
  const places: Record<StageSelector, () => Place[]> = {
    once: () => [{ member: null, groups }],
    'each NameServer': () => forEach(({ role }) => role === 'namesrv'),
    'each plain NameServer': () => forEach((member) => member.role === 'namesrv' && !hostsController(member)),
    'each controller': () => forEach(hostsController),
    'each controller, the leader last': () => {
      const leader = masters.leader ?? running.findLast(hostsController);
      return [
        ...forEach((member) => hostsController(member) && member !== leader),
        ...forEach((member) => member === leader),
      ];
    },
    'each joining controller': () =>
      site.members.filter(({ joins, role }) => joins && role === 'controller').map((member) => ({ member, groups })),
    'each group': () => groups.map((group) => ({ member: null, groups: [group] })),
    'each joining group': () => site.groups(true).map((group) => ({ member: null, groups: [group] })),
    'each joining broker': () =>
      site.brokers.filter(({ joins }) => joins).map((member) => ({ member, groups: [member.group!] })),
    'each slave': () => forEach((member) => member.role === 'broker' && !isMaster(member)),
    'each master': () => forEach(isMaster),
  };
  return places[selector]();
}

export function membersOf(
  selector: StepSelector,
  { member: it, groups }: Place,
  site: Site,
  masters: Masters,
): SiteMember[] {
  const isHere = ({ group, replaces }: SiteMember) => groups.includes(group ?? '') || groups.includes(replaces ?? '');
  const brokers = () => (groups.length === 1 ? site.replicasAndSuccessors(groups[0]!) : site.brokers.filter(isHere));
  const isMaster = (member: SiteMember) => masters.get(member.group!) === member;
  const controllers = site.withControllerAddress;
  const sharesAddress = ({ controllerAddress }: SiteMember) => controllerAddress === it?.controllerAddress;
  const members: Record<StepSelector, () => SiteMember[]> = {
    it: () => (it === null ? [] : [it]),
    'it if its data folder is renamed': () => (it !== null && isFolderRenamed(it, site) ? [it] : []),
    everything: () => site.members.filter(({ joins }) => !joins),
    NameServers: () => site.namesrvs,
    controllers: () => controllers.filter((member) => !member.joins && hostsController(member)),
    'joining controllers': () => controllers.filter(({ joins }) => joins),
    'its controller': () => controllers.filter((member) => member.role === 'controller' && sharesAddress(member)),
    'its NameServer': () => controllers.filter((member) => member.role === 'namesrv' && sharesAddress(member)),
    replicas: () => brokers().filter(({ joins }) => !joins),
    master: () => brokers().filter(isMaster),
    slaves: () => brokers().filter((member) => !member.joins && !isMaster(member)),
    'first joining broker': () =>
      brokers()
        .filter(({ joins }) => joins)
        .slice(0, 1),
    'joining brokers': () => brokers().filter(({ joins }) => joins),
  };
  return members[selector]();
}
