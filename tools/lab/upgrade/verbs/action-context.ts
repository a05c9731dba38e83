import type { Settings } from '../../../base/input/settings-file.ts';
import type { Profile } from '../../settings/profile.ts';
import type { PlanVerb, VerbArguments } from '../action.ts';
import type { Load } from '../load/load.ts';
import type { InitialMasters } from '../script/script-step.ts';
import { type Site, type SiteMember } from '../site.ts';

/** What a verb needs to carry a step out in the lab. */
export interface ActionContext<V extends PlanVerb = PlanVerb> {
  readonly of: VerbArguments[V];
  readonly site: Site;
  readonly load: Load;
  readonly masters: InitialMasters;
  readonly deadlines: Profile['deadlines'];
  /** Configuration of each member before the upgrade. */
  readonly originally: ReadonlyMap<SiteMember, Settings>;
  /** True if a process of this step is allowed to exit by itself. */
  readonly mayEnd: boolean;
}
