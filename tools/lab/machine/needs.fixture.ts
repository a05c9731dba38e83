import { type Tool, whatToInstall } from './tool-remedies.ts';

/** The `skip` option of a test that needs these programs. */
export async function skipWithout(...tools: readonly Tool[]): Promise<string | false> {
  return (await whatToInstall(tools)) ?? false;
}
