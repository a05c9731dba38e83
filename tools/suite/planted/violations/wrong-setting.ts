/**
 * The environment variable that passes a `WrongSetting` to the servers, as JSON. It allows all generated violations to
 * share one build.
 */
export const wrongSettingEnvVariable = 'SWITCHLAB_WRONG_SETTING';

/** A setting that a server reports as it was given, but does not follow. */
export interface WrongSetting {
  readonly key: string;
  /**
   * A JavaScript expression for the value that the server actually uses. It can refer to the configured `value`, the
   * whole `config`, and `planted`.
   */
  readonly expression: string;
}
