// Resolves the selectors of a plan to the members of a site.

import type { PlanStage } from '../plan.ts';
import type { InitialMasters } from './script-step.ts';
import type { StageSelector, StepSelector, ServerSelection } from '../format/selectors.ts';
import { type Site, type SiteMember, hostsController } from '../site.ts';
import { isFolderRenamed } from './release-ranges.ts';
import { groupConsecutive } from '../../../base/runs.ts';

export interface StageScope {
  /** The member that the stage runs for, or null if it runs for a group or once. */
  readonly member: SiteMember | null;
  readonly groups: readonly string[];
}

/** One run of a stage. */
export interface StageRun {
  readonly stage: PlanStage;
  readonly place: StageScope;
  /** An identity token, shared by the runs that make up one pass through a stage, or through a block for one group. */
  readonly pass: object;
}

/** The runs of a plan's stages, in order. */
export function stageRunsOf(stages: readonly PlanStage[], site: Site, masters: InitialMasters): StageRun[] {
  // If a block is included twice in a row, its first stage appears again, and that begins a new block.
  const continues = ([first]: readonly PlanStage[], stage: PlanStage) =>
    stage.block !== undefined && stage.block === first!.block && stage !== first;
  return groupConsecutive(stages, continues).flatMap((block) => {
    const runs = block.flatMap((stage) =>
      placesOf(stage, site, masters).map((place) => ({ stage, place, pass: place })),
    );
    if (block[0]!.block === undefined) return runs;
    const byGroup = Map.groupBy(runs, ({ place }) => place.groups[0]);
    return site.groups(false).flatMap((group) => {
      const pass = {};
      return (byGroup.get(group) ?? []).map(({ stage, place }) => ({ stage, place, pass }));
    });
  });
}

function placesOf(stage: PlanStage, site: Site, masters: InitialMasters): StageScope[] {
  const groups = stage.groups ?? site.groups(false);
  const running = site.members.filter(({ joins }) => !joins);
  const forEach = (accept: (member: SiteMember) => boolean) =>
    running.filter(accept).map((member) => ({ member, groups: member.group === null ? groups : [member.group] }));
  const isMaster = (member: SiteMember) => masters.get(member.group ?? '') === member;
  const places: Record<StageSelector, () => StageScope[]> = {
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
  return places[stage.for]().filter((place) => stage.groups?.includes(place.groups[0]!) ?? true);
}

export function selectedSiteMembers(
  selection: ServerSelection,
  place: StageScope,
  site: Site,
  masters: InitialMasters,
): SiteMember[] {
  const { member: it } = place;
  // In a block for one group, a step that names several groups applies only to the block's group.
  const groups =
    selection.groups?.filter((group) => place.groups.includes(group) || !site.groups(false).includes(group)) ??
    place.groups;
  if (selection.names !== undefined)
    return selection.names.flatMap((name) =>
      site.members.filter((member) => member.name === name && (member.group === null || groups.includes(member.group))),
    );
  const isHere = ({ group, replaces }: SiteMember) => groups.includes(group ?? '') || groups.includes(replaces ?? '');
  const brokers = () => (groups.length === 1 ? site.replicasAndSuccessors(groups[0]!) : site.brokers.filter(isHere));
  const isMaster = (member: SiteMember) => masters.get(member.group!) === member;
  const controllers = site.withControllerAddress;
  const sharesAddress = ({ controllerAddress }: SiteMember) => controllerAddress === it?.controllerAddress;
  const members: Record<StepSelector, () => SiteMember[]> = {
    it: () => (it === null ? [] : [it]),
    'it if its data folder is renamed': () => (it !== null && isFolderRenamed(it, site) ? [it] : []),
    everything: () => site.members.filter(({ joins }) => !joins),
    NameServers: () => site.namesrvs.filter(({ joins }) => !joins),
    'joining NameServers': () => site.namesrvs.filter(({ joins }) => joins),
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
  return members[selection.on]();
}
