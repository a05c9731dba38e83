// A change is carried out as a plan, so the way back is the rollback that a runbook would give.
import type { NameableServer } from '../format/server-names.ts';
import { parsePlan, readPlan } from '../plan-file.ts';
import type { PlanStage, UpgradePlan } from '../plan.ts';
import { expectedOutcome, type ServerState, serversIn, type State } from './states.ts';
import type { Change, Walk } from './walks.ts';

export const groupMovePlan = 'master-slave-aligned';

/** The plan that makes these changes, one after the other, to a cluster that is in `state`. */
export function planOfChanges(walk: Walk, state: State, changes: readonly Change[]): UpgradePlan {
  const servers = serversIn(walk, state);
  const groupOf = ({ servers: [first] }: Change) => servers.find(({ name }) => name === first)!.group;
  const groups = changes.flatMap((change) => groupOf(change) ?? []);
  const hasController = servers.some((server) => server.hasController);
  const start = {
    namesrv: walk.hasNewNamesrvs ? 'to' : 'from',
    controller: hasController ? 'from' : 'none',
    broker: 'from',
    roles: walk.roles,
    controllers: hasController ? 'in NameServers' : 'none',
  };
  const cluster = { roles: new Map(), controllers: 'none', servers: servers.map(nameable) } as const;
  const parsed = (steps: readonly object[]) => parsePlan(walk.name, JSON.stringify({ start, steps }), cluster);
  const stagesOf = (change: Change): readonly PlanStage[] =>
    change.kind === 'move group'
      ? readPlan(groupMovePlan).stages.map((stage) => Object.assign({}, stage, { groups: [groupOf(change)!] }))
      : parsed(restartSteps(change, serversIn(walk, [...state, change]))).stages;
  return { ...parsed([{ wait: 'online' }]), groups, stages: changes.flatMap(stagesOf) };
}

function nameable({ name, group }: ServerState): NameableServer {
  return { name, group, kind: group === null ? 'NameServers' : 'replicas', hosts: [] };
}

/** @param result the servers after the change */
function restartSteps({ kind, servers: on }: Change, result: readonly ServerState[]): object[] {
  if (kind === 'upgrade') return [{ stop: on }, { upgrade: on }, { start: on }];
  if (kind === 'embed controller')
    return [{ stop: on }, { set: { enableControllerInNamesrv: true }, on }, { start: on }];
  const outcome = expectedOutcome(result);
  const harm = { unless: 'not online', what: 'The group gets a second master.', counted: 'acknowledged messages' };
  // The usual conditions cannot hold in a harmful state, so the steps wait only for what can.
  return [
    { stop: on, rollback: { after: ['serves'] } },
    { upgrade: on },
    { set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on },
    { unset: ['brokerRole', 'brokerId'], on },
    {
      start: on,
      after: outcome === 'offline' ? ['serves'] : ['serves', 'elected', 'acknowledged'],
      ...(outcome === 'loses data' && { harm }),
    },
  ];
}
