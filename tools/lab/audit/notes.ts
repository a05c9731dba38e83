/** Kinds of observations that the audit records and that a report summarizes for the whole run. */
export const auditNotes = {
  /** The value is the `Capability` that a target does not declare. */
  skipped: 'skipped check',
  /** The value is the id of a file in `matrix/known-issues`. */
  knownIssue: 'known issue',
} as const;
