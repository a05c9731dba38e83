import type { Settings } from '../../../base/input/settings-file.ts';
import type { VerbArguments } from '../action.ts';
import type { PlannedState } from '../state/planned-state.ts';
import type { SiteMember } from '../site.ts';
import { failoverTolerantSettings, synchronousSettings } from '../script/synchronous-replication.ts';

/** The settings that a broker lacks for its group to stay synchronous on the new release. Existing values are kept. */
export function missingSynchronousSettings(state: PlannedState, member: SiteMember): Settings {
  if (member.group === null) return {};
  const { site } = state;
  const old = site.replicas(member.replaces ?? member.group).map((replica) => state.initialOf(replica));
  const wanted = synchronousSettings(
    { replicas: old.map(({ settings }) => settings), target: old[0]!.target },
    { replicas: site.replicas(member.group).map((replica) => state.of(replica).settings), target: site.to },
  );
  return Object.fromEntries(Object.entries(wanted).filter(([key]) => state.of(member).settings[key] === undefined));
}

/** The settings that a `configure` step changes on a broker. */
export function settingsChangedByConfigure(
  { recommended, chosen }: VerbArguments['configure'],
  state: PlannedState,
  member: SiteMember,
): Settings {
  const settingsOf = (replica: SiteMember) => state.of(replica).settings;
  const current = settingsOf(member);
  const affordable = failoverTolerantSettings(recommended, state.site.replicas(member.group!).map(settingsOf));
  return Object.fromEntries([
    ...Object.entries(affordable).filter(([key]) => current[key] === undefined),
    ...Object.entries(chosen).filter(([key, value]) => String(current[key]) !== String(value)),
  ]);
}
