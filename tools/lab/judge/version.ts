/**
 * The version of the judge's rules. Every result records it, and a result with a lower version, or none, is shown as
 * older. Raise it when a check, the final audit or the default conditions of an upgrade plan's step change in a way
 * that can change a verdict.
 */
export const judgeVersion = 8;
