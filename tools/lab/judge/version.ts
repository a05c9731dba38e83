/**
 * Every result records this number, and one with a lower number, or none, is shown as older. Raise it when a check, the
 * final audit or the default conditions of a plan's verb change in a way that can change a verdict.
 */
export const judgeVersion = 3;
