import path from 'node:path';

/**
 * The folder that has `tools`, `features`, `matrix` and `configs`: the root of a checkout, `dist` in an installed
 * package.
 */
export const projectRoot = path.resolve(import.meta.dirname, '../../..');

/** Whether this code runs from the built package, not from a checkout. */
export const isPackage = import.meta.filename.endsWith('.js');

/** `.ts` in a checkout and `.js` in the package. Paths of modules that run as child processes need it. */
export const moduleExtension = path.extname(import.meta.filename);
