export interface SavedCheck {
  readonly type: string;
  readonly atMs: number;
}
