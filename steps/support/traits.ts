import type { FaultTrait, StepTraits } from '../../tools/lab/settings/step-traits.ts';
import { kindOfServers } from '../../tools/lab/trial/who.ts';

/**
 * A step option that declares the step's traits.
 * @param of gets the step's parameters, followed by the folder of the feature file
 * @param others an option from `after.ts`
 */
export function traits(of: (...parameters: never[]) => StepTraits, others?: { readonly wrapperOptions: object }) {
  return { wrapperOptions: { ...others?.wrapperOptions, traits: of } };
}

export function faultOn(on: FaultTrait['on'], what: string): StepTraits {
  return { faults: [{ on, what }] };
}

/**
 * The traits of a step that injects the fault `what`.
 * @param whos the affected servers, as values of the step parameter `{who}`
 */
export function faultOf(what: string, ...whos: readonly string[]): StepTraits {
  return { faults: whos.map((who) => ({ on: kindOfServers(who), what })) };
}
