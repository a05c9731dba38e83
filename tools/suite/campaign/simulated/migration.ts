/** Converts a stored `schedule.json`. Its `hasOwnHosts` asked for what every simulated host now does. */
export function migrateSchedule(stored: unknown): unknown {
  if (typeof stored !== 'object' || stored === null || !('hasOwnHosts' in stored)) return stored;
  const { hasOwnHosts: _hasOwnHosts, ...schedule } = stored;
  return schedule;
}
