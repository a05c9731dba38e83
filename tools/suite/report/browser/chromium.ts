import { whichCommand } from 'which-command';

const names = ['chromium', 'chromium-browser', 'google-chrome'];

export const howToGetChromium = 'install Chromium (Debian: chromium), or set CHROMIUM_BIN';

export async function findChromium(): Promise<string | null> {
  const named = process.env.CHROMIUM_BIN;
  const found = await Promise.all((named ? [named] : names).map((name) => whichCommand(name)));
  return found.find((file) => file !== undefined) ?? null;
}
