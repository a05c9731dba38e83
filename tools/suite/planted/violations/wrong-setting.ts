/** Passes a `WrongSetting` to the servers, as JSON. All generated violations can therefore share one build. */
export const wrongSettingVariable = 'SWITCHLAB_WRONG_SETTING';

/** A setting that a server reports as it was given, but does not follow. */
export interface WrongSetting {
  readonly key: string;
  /** JavaScript for the value in effect. It can use the given `value`, the whole `config`, and `planted`. */
  readonly expression: string;
}
