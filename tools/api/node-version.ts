import { SetupError } from '../base/errors.ts';

/**
 * The minimum from `engines` in package.json. It is checked at run time, because npm only warns about an older Node.js.
 */
export const oldestNode = '22.12';

export function assertNodeVersion(version: string = process.versions.node): void {
  if (version.localeCompare(oldestNode, 'en', { numeric: true }) >= 0) return;
  throw new SetupError(
    `Switchlab needs Node ${oldestNode} or newer, but this is v${version}. Install a newer one, or use nvm or fnm.`,
  );
}
