/** Kinds of observations that the audit records and that a report summarizes for the whole run. */
export const auditNotes = {
  /** The value is the `Capability` that a target does not declare. */
  skipped: 'skipped check',
  /** The value is the id of a file in `matrix/known-issues`. */
  knownIssue: 'known issue',
  /** The value is the name of an ending (the audit's final restarts) that has begun. */
  ending: 'ending',
  /**
   * The value is the name of an ending (the audit's final restarts) that was assigned to the scenario but could not
   * run.
   */
  skippedEnding: 'skipped ending',
  /** The value lists the faults that were injected, each with the role of its server: `master killed,slave paused`. */
  faults: 'faults',
  /** The value is a digest of the actions that the steps of an upgrade plan perform. */
  verbs: 'verbs',
  /** A failure prevented the full audit from beginning or finishing. The value says which checks were left out. */
  cutShort: 'cut short',
  /** The value says what was not checked, and why. */
  notChecked: 'not checked',
  /** The value of a `notChecked` note when the scenario's acknowledged messages could not be checked. */
  unreadMessages: 'acknowledged messages, because neither a master nor the commit logs can be read',
} as const;
