// A story is a cluster on which states are tried. It goes through stages, in which it is known of whom a state is true,
// and of whom it is false.
import type { Settings } from '../../../base/input/settings-file.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import type { SourceChange } from '../../planted/source-changes.ts';
import type { Damage } from './damage.fixture.ts';

export interface Stage {
  /** A step that does not fit the mode is left out, and so are the states that need it. */
  readonly steps?: readonly string[];
  /** Done after the steps. */
  readonly damage?: readonly Damage[];
  /** States by the servers of which they are true. Every subject that names only such servers must pass. */
  readonly holds?: Readonly<Record<string, readonly string[]>>;
  /** States by the servers of which they are false. Every subject that names one of those must fail. */
  readonly fails?: Readonly<Record<string, readonly string[]>>;
  /** What the failure of a state must say, so that it is known to fail for the intended reason. */
  readonly says?: Readonly<Record<string, RegExp>>;
  /** Subjects that also name other servers are left out, because those are down and would make the step a mistake. */
  readonly isExact?: true;
}

export interface Story {
  readonly name: string;
  readonly modes: readonly GroupMode[];
  /** Default: `topologyOf`. */
  readonly topology?: (mode: GroupMode) => Topology;
  /** The servers are built with these changes. */
  readonly defects?: readonly SourceChange[];
  /** Variables of the servers that override those of the profile. */
  readonly environment?: Settings;
  readonly stages: readonly Stage[];
}
