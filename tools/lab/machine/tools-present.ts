import { whichCommand } from 'which-command';

export async function missingTools(...tools: string[]): Promise<string[]> {
  const places = await Promise.all(tools.map((tool) => whichCommand(tool)));
  return tools.filter((_, index) => places[index] === undefined);
}
