// `npm test` leaves out tests that only repeat another with more variants. The other test commands set this variable.
const isAll = process.env.SWITCHLAB_TESTS === 'all';

export const onlyInTestAll = 'only in npm run test:all';

/** The variants of one test to run: all of them, or the first `few` in `npm test`. */
export function variants<T>(all: readonly T[], few = 1): readonly T[] {
  return isAll ? all : all.slice(0, few);
}

/** Options of a test that proves again what a shorter one proves. */
export const repeated = isAll ? {} : { skip: onlyInTestAll };
