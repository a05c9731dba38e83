import { type Tool, whatToInstall } from './tool-remedies.ts';

export async function skipWithout(...tools: readonly Tool[]): Promise<string | false> {
  return (await whatToInstall(tools)) ?? false;
}
