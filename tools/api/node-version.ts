import { SetupError } from '../base/errors.ts';

/** The `engines` of package.json, which npm only warns about. */
export const oldestNode = '22.12';

export function assertNodeVersion(version: string = process.versions.node): void {
  if (version.localeCompare(oldestNode, 'en', { numeric: true }) >= 0) return;
  throw new SetupError(
    `Switchlab needs Node ${oldestNode} or newer, but this is v${version}. Install a newer one, or use nvm or fnm.`,
  );
}
