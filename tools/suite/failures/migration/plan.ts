// Earlier versions tested only groups in controller mode, and did not run `doctor` first.
export function migrateFailurePlan(stored: { readonly cases?: readonly object[] }): unknown {
  const cases = stored.cases?.map((failure) => Object.assign({ roles: 'controller', release: 'new' }, failure));
  return { fixFirst: [], ...stored, ...(cases && { cases }) };
}
