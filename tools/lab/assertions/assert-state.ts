import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure, ScenarioError } from '../../base/errors.ts';
import { isSettingTrue } from '../../base/input/settings-file.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { type Role, roles } from '../settings/role.ts';
import { settingPrerequisite, type StepTraits, subjectKindSets, wrongModeText } from '../settings/step-traits.ts';
import { explainCutOff, explainTakenDown, isTakenDown, takenDownError } from '../trial/taken-down.ts';
import type { Trial } from '../trial/trial.ts';
import { resolveServers, parseServerPhrase } from '../trial/who.ts';
import { longestTaskPeriodMs } from './intervals.ts';
import type { ServerState } from './server-state.ts';
import { serverStates } from './states.ts';

const pollMs = 200;
const slaveRead = settingPrerequisite('broker', 'slaveReadEnable');

/** The traits of the step "{who} {state}". */
export function stateTraits(who: string, text: string): StepTraits {
  const { role, state } = stateNamed(text);
  const {
    holds: _holds,
    stopped: _stopped,
    needsCopy: _needsCopy,
    actsOnCluster: _acts,
    readsMessages,
    needs = [],
    ...traits
  } = state;
  const { kind } = parseServerPhrase(who);
  const readsSlave = readsMessages && (kind === 'slave' || kind === 'all replicas');
  return {
    subjects: role === 'broker' ? subjectKindSets.replicas : subjectKindSets[role],
    ...traits,
    needs: readsSlave ? [...needs, slaveRead] : needs,
  };
}

/** The traits of the step "{who} {state}, and that stays true". */
export function lastingStateTraits(who: string, text: string): StepTraits {
  const { actsOnCluster } = stateNamed(text).state;
  const mistake = `"${text}" cannot be checked repeatedly, because the check changes the cluster. Remove ", and that stays true".`;
  return { ...stateTraits(who, text), ...(actsOnCluster && { mistake }) };
}

/**
 * Waits for a state, and then checks that it keeps holding for the same servers.
 * @param durationMs by default, until every periodic task of a broker that could end the state has run
 */
export async function assertStateStays(
  trial: Trial,
  who: string,
  text: string,
  durationMs: number | null,
): Promise<void> {
  const servers = await assertState(trial, who, text);
  const { state } = stateNamed(text);
  const failure = () =>
    state.holds(trial, servers).then(
      () => null,
      (thrown: unknown) => {
        if (thrown instanceof ConditionFailure) return thrown.details.seen ?? thrown.message;
        throw thrown;
      },
    );
  const untilMs = Date.now() + (durationMs ?? trial.within('quiet').deadlineMs + longestTaskPeriodMs(trial));
  trial.isWatching = true;
  try {
    for (; Date.now() < untilMs; await delay(pollMs)) {
      const seen = await failure();
      if (seen !== null)
        throw new ConditionFailure(`"${who} ${text}" did not stay true: ${seen}`, {
          kind: 'lapse',
          id: 'state-stays',
          seen,
          isLate: true,
        });
    }
  } finally {
    trial.isWatching = false;
  }
}

/** Returns the servers of which the state holds. */
export async function assertState(trial: Trial, who: string, text: string): Promise<PlannedServer[]> {
  const { role, state } = stateNamed(text);
  const wrongMode = wrongModeText(state, trial.mode);
  if (wrongMode !== null) throw new ScenarioError(wrongMode);
  // Keep only the servers with the state's role, because a host or a site has servers of several roles.
  const servers = (await resolveServers(trial, who)).filter((server) => server.role === role);
  if (servers.length === 0)
    throw new ScenarioError(`"${text}" cannot be true of ${who}: it applies to servers with another role.`);
  if (who === 'it' || who === 'they') requireOwnGroup(trial, servers, state);
  if (state.stopped === 'skipped' && servers.every((server) => isTakenDown(trial, server)))
    throw takenDownError(servers[0]!);
  if (state.readsMessages) requireReadable(trial, servers);
  try {
    await state.holds(trial, servers);
    return servers;
  } catch (thrown) {
    const explained = state.stopped === undefined ? explainTakenDown(trial, servers, thrown) : thrown;
    throw state.needsCopy ? explainCutOff(trial, servers, explained) : explained;
  }
}

function stateNamed(text: string): { role: Role; state: ServerState } {
  const role = roles.find((candidate) => Object.hasOwn(serverStates[candidate], text))!;
  return { role, state: serverStates[role][text]! };
}

/**
 * Throws `ScenarioError` if a broker is outside the group under test and the state does not allow that. This is checked
 * at run time, because a dry run cannot know which server "it" or "they" will refer to.
 */
function requireOwnGroup(trial: Trial, servers: readonly PlannedServer[], state: ServerState): void {
  const { group } = trial;
  const outsider = servers.find((server) => server.role === 'broker' && !trial.isReplica(server));
  if (outsider === undefined || state.subjects?.includes('outsider')) return;
  throw new ScenarioError(
    `This step checks only replicas of ${group}, but ${outsider.name} belongs to another group. Let the fault hit ${group} instead.`,
  );
}

function requireReadable({ cluster, group, running }: Trial, servers: readonly PlannedServer[]): void {
  const master = cluster.observer.lastListed(group);
  const refusesReads = (server: PlannedServer) =>
    server.name !== master &&
    running.includes(server) &&
    cluster.prepared(server.name).target.release === 'new' &&
    !isSettingTrue(cluster.settingsOverTime(server).at(-1)!.slaveReadEnable);
  const slave = servers.find(refusesReads);
  if (slave !== undefined && master !== null)
    throw new ScenarioError(`This step reads messages from the slave ${slave.name}. Add "Given ${slaveRead}".`);
}
