// A cell is one state with one subject in one mode. `cells.system.test.ts` accounts for every cell, and
// `cells.long.test.ts` runs them.
import { stateTraits } from '../../../lab/assertions/assert-state.ts';
import { serverStates } from '../../../lab/assertions/states.ts';
import { roles } from '../../../lab/settings/role.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { countableServerKinds, parseServerPhrase, serverPhraseTexts } from '../../../lab/trial/who.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { ISupportCodeLibrary } from '@cucumber/cucumber/api';
import { stepsWithTraits } from '../runner/step-library.ts';
import { type MisplacedStep, findMisplacedSteps, type PlacedStep } from '../selection/step-fit.ts';

export const modes: readonly GroupMode[] = ['elected', 'fixed', 'dledger'];
export const allStates = roles.flatMap((role) => Object.keys(serverStates[role]));
export const allSubjects = [...serverPhraseTexts, ...countableServerKinds.map((kind) => `2 ${kind}s`)];

export const startStep = 'the topology "cells.yaml", with traffic';

/** With the profile's heartbeat, a DLedger leader with a slow disk or network soon loses its role. */
export const patientRaft = { SWITCHLAB_RAFT_HEARTBEAT_MS: 1000 };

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

export function withSecondGroup(mode: GroupMode): Topology {
  const topology = topologyOf(mode);
  const [first] = topology.brokers;
  return { ...topology, brokers: [first!, { ...first!, group: 'broker-b', replicas: 1 }] };
}

export function withOneController(mode: GroupMode): Topology {
  const namesrv = { release: 'new', controller: false, guest: false, config: {} } as const;
  return { ...topologyOf(mode), namesrvs: [namesrv], controllers: [{ guest: false, config: {} }] };
}

/** Whether `--dry-run` accepts the cell once earlier steps have met its prerequisites. */
export function isAccepted(who: string, state: string, mode: GroupMode): boolean {
  const text = `${who} ${state}`;
  const step: PlacedStep = { ...stateTraits(who, state), text, line: 2, whos: [who] };
  const gives = [...(step.needs ?? []), ...(parseServerPhrase(who).needs ?? [])];
  const start: PlacedStep = { topology: [], gives, text: 'a start', line: 1, whos: [] };
  return findMisplacedSteps([start, step], withSecondGroup(mode)).length === 0;
}

/** "it" and "they" do not count: they may name any server, so they are refused only while the scenario runs. */
export function isAcceptedIn(mode: GroupMode, state: string): boolean {
  return allSubjects.some((who) => parseServerPhrase(who).kind !== null && isAccepted(who, state, mode));
}

/** What `--dry-run` finds wrong with a scenario of these steps. */
export function misfitsIn(
  sentences: readonly string[],
  topology: Topology,
  library: ISupportCodeLibrary,
): MisplacedStep[] {
  const scenario = { uri: 'cells.feature', steps: sentences.map((text) => ({ text })) } as unknown as DefinedScenario;
  return findMisplacedSteps(stepsWithTraits(scenario, library), topology);
}
