import path from 'node:path';

/** Defined only in a bundle: the checkout that it was built from, or null in the package. */
declare const bundledCheckout: string | null;

/** Whether this code runs from a bundle, not from the TypeScript sources. */
export const isBundled: boolean = import.meta.filename.endsWith('.js');

/** The folder of the running code. In a bundle, this module is in a file of its subfolder `chunks`. */
export const codeRoot: string = path.resolve(import.meta.dirname, isBundled ? '..' : '../../..');

const checkout = isBundled ? bundledCheckout : codeRoot;

/**
 * The folder that contains `tools`, `features`, `matrix` and `configs`. It is the root of a checkout, or `dist` in an
 * installed package.
 */
export const projectRoot: string = checkout ?? codeRoot;

/** Whether this code runs from the built package, not from a checkout. */
export const isInstalledPackage: boolean = checkout === null;
