/** A piece of shell text without its quotes. */
export interface ShellPiece {
  readonly text: string;
  /** True if part of the text is known only at run time. That part is left unexpanded. */
  readonly isUnresolved: boolean;
}

export interface ShellLine extends ShellPiece {
  readonly line: number;
}
