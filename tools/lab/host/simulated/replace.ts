import { syncBuiltinESMExports } from 'node:module';

/**
 * Replaces properties of a global object or of one of Node's modules, in this thread. Returns the function that
 * restores them.
 */
export function replaceProperties<Owner extends object>(
  owner: Owner,
  properties: { [Key in keyof Owner]?: unknown },
): () => void {
  const original = Object.fromEntries(Object.keys(properties).map((key) => [key, owner[key as keyof Owner]]));
  const assign = (values: object) => {
    Object.assign(owner, values);
    syncBuiltinESMExports();
  };
  assign(properties);
  return () => assign(original);
}
