import { SetupError } from '../base/errors.ts';

/**
 * The minimum version of Node.js, from `engines` in package.json. It is checked at run time, because npm only warns
 * about an older version.
 */
export const minNodeVersion = '26';

export function assertNodeVersion(version: string = process.versions.node): void {
  if (version.localeCompare(minNodeVersion, 'en', { numeric: true }) >= 0) return;
  throw new SetupError(
    `Switchlab needs Node ${minNodeVersion} or newer, but this is v${version}. Install a newer one, or use nvm or fnm.`,
  );
}
