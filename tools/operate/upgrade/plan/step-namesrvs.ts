import type { StageSelector, StepSelector } from '../../../lab/upgrade/format/selectors.ts';
import type { PlanStage, PlanStep } from '../../../lab/upgrade/plan.ts';
import type { DeployedServer } from '../site/server.ts';

type Filter = (server: DeployedServer) => boolean;

const isNamesrv: Filter = ({ role, joins }) => role === 'namesrv' && !joins;
const isController: Filter = ({ controllerAddress, joins }) => controllerAddress !== null && !joins;

const namesrvFilters: Readonly<Partial<Record<StepSelector | StageSelector, Filter>>> = {
  everything: isNamesrv,
  NameServers: isNamesrv,
  'joining NameServers': ({ joins }) => joins,
  'each NameServer': isNamesrv,
  'each plain NameServer': (server) => isNamesrv(server) && !isController(server),
  controllers: isController,
  'each controller': isController,
  'each controller, the leader last': isController,
};

/** The NameServers of the user's files that a step acts on, in any run of its stage. */
export function namesrvsOfStep(stage: PlanStage, step: PlanStep, servers: readonly DeployedServer[]): DeployedServer[] {
  const { on, names } = step;
  const namesrvs = servers.filter(({ role }) => role === 'namesrv');
  if (names !== undefined) return namesrvs.filter(({ name }) => names.includes(name));
  return namesrvs.filter(namesrvFilters[on === 'it' ? stage.for : on] ?? (() => false));
}
