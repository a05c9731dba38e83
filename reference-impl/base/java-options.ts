/** System properties from the `-Dname=value` options in JAVA_OPT and JAVA_OPT_EXT. The last value wins. */
export type JavaProperties = ReadonlyMap<string, string>;

export function javaProperties({ JAVA_OPT, JAVA_OPT_EXT }: NodeJS.ProcessEnv): JavaProperties {
  const properties = new Map<string, string>();
  for (const option of `${JAVA_OPT ?? ''} ${JAVA_OPT_EXT ?? ''}`.split(/\s+/)) {
    const [, name, value] = /^-D([^=]+)=?(.*)$/s.exec(option) ?? [];
    if (name !== undefined) properties.set(name, value ?? '');
  }
  return properties;
}
