import type { KeyChange } from './key-changes.ts';
import type { PlatformOperations, ServerState } from './operations.ts';
import type { PlaceholderValues } from './placeholders.ts';
import type { Effects } from '../effects.ts';
import type { SiteMember } from '../site.ts';

/** What an instruction needs to know about one server at one step. */
export interface InstructionContext {
  readonly member: SiteMember;
  readonly effects: Effects;
  readonly operations: PlatformOperations;
  /** The platform operations of the group's master, which is the server that the `master.` placeholders refer to. */
  readonly masterOperations?: PlatformOperations | undefined;
  readonly values: PlaceholderValues;
  readonly state: ServerState;
  /** True if the plan upgrades this server at some step. */
  readonly isUpgraded: boolean;
  /** The changes that the forward step makes to the server's configuration. */
  readonly changes: readonly KeyChange[];
  /** `brokerPermission` in the user's file; null if it is not set. */
  readonly givenPermission: string | null;
  /** `brokerRole` in the user's file, or its default. */
  readonly givenRole: string;
}
