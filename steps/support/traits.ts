import { type FaultTrait, mergeTraits, prerequisites, type StepTraits } from '../../tools/lab/settings/step-traits.ts';
import { kindOfServers, subjectOf } from '../../tools/lab/trial/who.ts';

/** The second argument of a step definition. */
export interface StepOption {
  readonly wrapperOptions: Declaration;
}

export interface Declaration {
  /** The traits that do not depend on the step's parameters. The list of steps shows these. */
  readonly declared?: StepTraits;
  readonly traits?: (...parameters: never[]) => StepTraits;
}

/** A step option that declares the step's traits, together with those of other options. */
export function declares(declared: StepTraits, ...others: readonly StepOption[]): StepOption {
  const ofOthers = others.map(({ wrapperOptions }) => wrapperOptions.declared ?? {});
  return { wrapperOptions: { declared: mergeTraits(...ofOthers, declared) } };
}

export function allOf(...options: readonly StepOption[]): StepOption {
  return declares({}, ...options);
}

/**
 * Like `declares`, for traits that depend on the step's parameters.
 * @param of gets the step's parameters, followed by the folder of the feature file
 */
export function traits(of: (...parameters: never[]) => StepTraits, ...others: readonly StepOption[]): StepOption {
  return { wrapperOptions: { ...allOf(...others).wrapperOptions, traits: of } };
}

/** The traits of a step with a `{word}` that has only some values. */
export function oneOf(word: string, words: readonly string[]): StepTraits {
  return words.includes(word) ? {} : { mistake: `"${word}" is not one of ${words.join(', ')}.` };
}

const { disturbance, serverFault, brokerFault, controllerFault, lostMaster } = prerequisites;

const givenByFaultOn: Readonly<Record<FaultTrait['on'], readonly string[]>> = {
  master: [disturbance, serverFault, brokerFault, lostMaster],
  slave: [disturbance, serverFault, brokerFault],
  controller: [disturbance, serverFault, controllerFault],
  namesrv: [disturbance, serverFault],
  area: [disturbance, serverFault, brokerFault, lostMaster, controllerFault],
  network: [disturbance],
};

export function faultOn(on: FaultTrait['on'], what: string): StepTraits {
  return { faults: [{ on, what }], gives: givenByFaultOn[on] };
}

/** The traits of a step that replaces the master without a fault, so that there is no "old master" afterwards. */
export function plannedElection(what: string): StepTraits {
  return { faults: [{ on: 'master', what }], gives: [disturbance] };
}

/**
 * The traits of a step that injects the fault `what`.
 * @param whos the affected servers, as values of the step parameter `{who}`
 */
export function faultOf(what: string, ...whos: readonly string[]): StepTraits {
  return {
    faults: whos.map((who) => ({ on: kindOfServers(who), what })),
    gives: whos.flatMap((who) => givenByFaultOn[widestTargetOf(who)]),
  };
}

/** Prerequisites count as met if they may be, so a replica of unknown role counts as the master. */
function widestTargetOf(who: string): FaultTrait['on'] {
  const { kind } = subjectOf(who);
  if (kind === null) return 'area';
  return kind === 'slave' || kind === 'controller' || kind === 'namesrv' ? kind : 'master';
}
