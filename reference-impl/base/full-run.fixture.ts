// `npm test` skips slow tests whose code is already covered by another test in the same file. The other test commands
// set this variable to run them.
const isAll = process.env.SWITCHLAB_TESTS === 'all';

export const onlyInTestAll = 'only in npm run test:all';

/** Returns all variants of a test in `npm run test:all`, and otherwise only the first `few`. */
export function testVariants<T>(all: readonly T[], few = 1): readonly T[] {
  return isAll ? all : all.slice(0, few);
}

/** Test options that skip a redundant test outside `npm run test:all`. */
export const onlyInFullRun = isAll ? {} : { skip: onlyInTestAll };
