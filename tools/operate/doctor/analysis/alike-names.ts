const roleWord = /^(m|s|master|slave|backup|bak|replica|standby|follower)\d*$/;

/** A lookup by approximate name: `broker-a-s`, `Broker_A` and `borker-a` all find `broker-a`. */
export class FuzzyNameIndex<T> {
  /** The indexed entries, keyed by the sorted letters of their normalized names. */
  readonly #byLetters = new Map<string, { readonly bare: string; readonly value: T }[]>();

  constructor(named: readonly (readonly [name: string, value: T])[]) {
    for (const [name, value] of named) {
      const bare = bareName(name);
      const same = this.#byLetters.get(lettersOf(bare));
      if (same === undefined) this.#byLetters.set(lettersOf(bare), [{ bare, value }]);
      else same.push({ bare, value });
    }
  }

  find(name: string): T | undefined {
    const wanted = bareName(name);
    const alike = this.#byLetters.get(lettersOf(wanted)) ?? [];
    return alike.find(({ bare }) => bare === wanted || isTransposed(bare, wanted))?.value;
  }
}

/** Normalizes a name by removing case, separators and role words such as `master`. */
function bareName(name: string): string {
  const [first = '', ...more] = name
    .replaceAll(/([a-z\d])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .split(/[-_.\s]+/);
  return [first, ...more.filter((word) => !roleWord.test(word))].join('');
}

function lettersOf(name: string): string {
  return name.split('').sort().join('');
}

/** Whether two names differ by one swap of adjacent letters. Swapped digits do not count: 12 and 21 are distinct. */
function isTransposed(a: string, b: string): boolean {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const swapped = a.slice(0, at) + a.slice(at + 1, at + 2) + a.slice(at, at + 1) + a.slice(at + 2);
  return swapped === b && !/\d/.test(a.slice(at, at + 2));
}
