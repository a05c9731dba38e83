import { Inconclusive, SetupError, Unsupported } from '../../base/errors.ts';
import { missingTools } from '../machine/tools-present.ts';
import type { StockClient } from './client-program.ts';
import { goClientVersion, prepareGoClient } from './go-client.ts';
import { javaTools, prepareJavaClient } from './java-client.ts';

interface StockClientKind {
  readonly version: string;
  /** Programs that must be on the PATH. */
  readonly needs: readonly string[];
  readonly prepare: () => Promise<StockClient>;
}

const kinds: Readonly<Record<string, StockClientKind>> = {
  'java:4.9.7': { version: '4.9.7', needs: javaTools, prepare: () => prepareJavaClient('4.9.7') },
  'java:5.3.3': { version: '5.3.3', needs: javaTools, prepare: () => prepareJavaClient('5.3.3') },
  go: { version: goClientVersion, needs: ['go'], prepare: prepareGoClient },
};

export const stockClientNames: readonly string[] = Object.keys(kinds);

export function toolsNeededBy(name: string): readonly string[] {
  return kinds[name]!.needs;
}

export function stockClientVersions(name: string | null): Record<string, string> {
  return name === null || !Object.hasOwn(kinds, name) ? {} : { [`client ${name}`]: kinds[name]!.version };
}

/**
 * Fetches and builds a stock client in the user's cache. Throws `Unsupported` if a required tool is missing, and
 * `Inconclusive` if a tool fails.
 */
export async function prepareStockClient(name: string): Promise<StockClient> {
  return await prepareIfToolsInstalled(name, kinds[name]!.needs, kinds[name]!.prepare);
}

export async function prepareIfToolsInstalled<T>(
  what: string,
  needs: readonly string[],
  prepare: () => Promise<T>,
): Promise<T> {
  const missing = await missingTools(...needs);
  if (missing.length > 0)
    throw new Unsupported(`${what} cannot run on this machine: there is no ${missing.join(' and no ')} on the PATH.`);
  return await prepare().catch((thrown: unknown) => {
    throw thrown instanceof SetupError ? new Inconclusive(thrown.message, { cause: thrown }) : thrown;
  });
}
