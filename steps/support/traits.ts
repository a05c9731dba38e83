import { type FaultTrait, mergeTraits, prerequisites, type StepTraits } from '../../tools/lab/settings/step-traits.ts';
import { faultTargetKind, parseServerPhrase } from '../../tools/lab/trial/who.ts';

/**
 * The options object that is passed to Cucumber as the second argument of a step definition. It carries the step's
 * traits: what the step requires and what it does.
 */
export interface StepOption {
  readonly wrapperOptions: StepDeclaration;
}

export interface StepDeclaration {
  /** The traits that do not depend on the step's parameters. The printed list of steps shows only these. */
  readonly declared?: StepTraits;
  readonly traits?: (...parameters: never[]) => StepTraits;
}

/**
 * Returns a step option that declares a step's traits (what it requires and what it does), merged with the traits of
 * the `others` options.
 */
export function declares(declared: StepTraits, ...others: readonly StepOption[]): StepOption {
  const ofOthers = others.map(({ wrapperOptions }) => wrapperOptions.declared ?? {});
  return { wrapperOptions: { declared: mergeTraits(...ofOthers, declared) } };
}

export function allOf(...options: readonly StepOption[]): StepOption {
  return declares({}, ...options);
}

/**
 * Returns a step option, like `declares`, for traits that depend on the step's parameters.
 * @param of computes the traits from the step's parameters, followed by the folder of the feature file
 */
export function traits(of: (...parameters: never[]) => StepTraits, ...others: readonly StepOption[]): StepOption {
  return { wrapperOptions: { ...allOf(...others).wrapperOptions, traits: of } };
}

/**
 * Validates a step's `{word}` parameter. Returns traits that report a mistake in the scenario unless `word` is one of
 * `words`.
 */
export function requireWordAmong(word: string, words: readonly string[]): StepTraits {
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

export function traitsOfFaultOnRole(on: FaultTrait['on'], what: string): StepTraits {
  return { faults: [{ on, what }], gives: givenByFaultOn[on] };
}

/**
 * Returns the traits of a step that replaces the master without a fault. Later steps cannot refer to "the old master"
 * after such a step.
 */
export function traitsOfPlannedElection(what: string): StepTraits {
  return { faults: [{ on: 'master', what }], gives: [disturbance] };
}

/**
 * The traits of a step that injects the fault `what`.
 * @param whos the affected servers, as values of the step parameter `{who}`
 */
export function traitsOfFaultOnServers(what: string, ...whos: readonly string[]): StepTraits {
  return {
    faults: whos.map((who) => ({ on: faultTargetKind(who), what })),
    gives: whos.flatMap((who) => givenByFaultOn[widestTargetOf(who)]),
  };
}

/**
 * Returns the kind of server to assume for `who` when working out which prerequisites a fault provides. A prerequisite
 * counts as met if it might be met, so a replica of unknown role counts as the master.
 */
function widestTargetOf(who: string): FaultTrait['on'] {
  const { kind } = parseServerPhrase(who);
  if (kind === null) return 'area';
  return kind === 'slave' || kind === 'controller' || kind === 'namesrv' ? kind : 'master';
}
