import { type ExternalTool, missingToolsAdvice } from './tool-remedies.ts';

export async function skipWithout(...tools: readonly ExternalTool[]): Promise<string | false> {
  return (await missingToolsAdvice(tools)) ?? false;
}
