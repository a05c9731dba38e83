import type { SiteMember } from '../site.ts';
import type { MemberState, StepStates } from './member-state.ts';

interface Version {
  /** The step after which the member is in this state; 0 before the first step. */
  readonly number: number;
  readonly state: MemberState;
}

/**
 * The state of each process after each step. Only changes are kept, so it grows with the plan and not with steps times
 * servers.
 */
export class StateHistory {
  readonly #versions = new Map<SiteMember, Version[]>();

  /** Records a member's state after a step. Step numbers must not decrease from one call to the next. */
  record(number: number, member: SiteMember, state: MemberState): void {
    const versions = this.#versions.get(member) ?? [];
    if (versions.at(-1)?.number === number) versions.pop();
    versions.push({ number, state });
    this.#versions.set(member, versions);
  }

  after(number: number, member: SiteMember): MemberState {
    return this.#versions.get(member)!.findLast((version) => version.number <= number)!.state;
  }

  wasSwitched(member: SiteMember): boolean {
    return this.#versions.get(member)!.some(({ state }) => state.isSwitched);
  }

  around(number: number): StepStates {
    return {
      before: (member) => this.after(number - 1, member),
      after: (member) => this.after(number, member),
    };
  }
}
