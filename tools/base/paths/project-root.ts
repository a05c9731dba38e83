import path from 'node:path';

/**
 * The folder that contains `tools`, `features`, `matrix` and `configs`. It is the root of a checkout, or `dist` in an
 * installed package.
 */
export const projectRoot = path.resolve(import.meta.dirname, '../../..');

/** Whether this code runs from the built package, not from a checkout. */
export const isInstalledPackage = import.meta.filename.endsWith('.js');

/**
 * The file extension of this project's modules: `.ts` in a checkout and `.js` in the package. It is needed for the
 * paths of modules that run as child processes.
 */
export const moduleExtension = path.extname(import.meta.filename);
