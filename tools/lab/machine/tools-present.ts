import { whichCommand } from 'which-command';

/** Returns the `tools` that are not on the PATH. */
export async function missingTools(...tools: string[]): Promise<string[]> {
  const places = await Promise.all(tools.map((tool) => whichCommand(tool)));
  return tools.filter((_, index) => places[index] === undefined);
}
