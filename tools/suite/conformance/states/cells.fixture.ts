// A cell is one state with one subject in one mode. `cells.system.test.ts` accounts for every cell, and `cells.long.test.ts` runs them.
import { serverStates } from '../../../lab/assertions/states.ts';
import { roles } from '../../../lab/settings/role.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { countedWords, whoWords } from '../../../lab/trial/who.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { ISupportCodeLibrary } from '../runner/cucumber.ts';
import { traitsOf } from '../runner/step-library.ts';
import { type Misfit, misfitsOf } from '../selection/step-fit.ts';

export const modes: readonly GroupMode[] = ['elected', 'fixed', 'dledger'];
export const allStates = roles.flatMap((role) => Object.keys(serverStates[role]));
export const allSubjects = [...whoWords, ...countedWords.map((kind) => `2 ${kind}s`)];

export const startStep = 'the topology "cells.yaml", with traffic';

/** Three replicas, and three NameServers, each with a controller if the mode has any. */
export function topologyOf(mode: GroupMode): Topology {
  const namesrv = { release: 'new', controller: mode === 'elected', guest: false, config: {} } as const;
  const config = { slaveReadEnable: true, allAckInSyncStateSet: mode === 'elected' };
  return {
    namesrvs: [namesrv, namesrv, namesrv],
    controllers: [],
    brokers: [{ group: 'broker-a', release: 'new', roles: mode, replicas: 3, guests: [], config }],
  };
}

/** What `--dry-run` finds wrong with a scenario of these steps. */
export function misfitsIn(sentences: readonly string[], topology: Topology, library: ISupportCodeLibrary): Misfit[] {
  const scenario = { uri: 'cells.feature', steps: sentences.map((text) => ({ text })) } as unknown as DefinedScenario;
  return misfitsOf(traitsOf(scenario, library), topology);
}
