import { minFragmentLength, isSignature, type LogFragment, type LogLineSignature, type LogMark } from './signatures.ts';

export interface FragmentHit {
  readonly text: string;
  /** The signatures with this fragment, in the order in which they are tried. The first whose pattern matches wins. */
  readonly signatures: readonly Owner<LogLineSignature>[];
  /** The marks that have this fragment. Unlike the signatures, all of them are tried. */
  readonly marks: readonly Owner<LogMark>[];
}

interface Owner<T> {
  readonly owner: T;
  readonly fragment: LogFragment;
  readonly pattern: RegExp | undefined;
}

export interface FragmentOccurrence {
  /** An index in the text that lies within the fragment. */
  readonly at: number;
  readonly hit: FragmentHit;
}

const sampleLength = 8;
/** The distance between samples. It guarantees that every fragment contains a whole sample. */
const stride = minFragmentLength - sampleLength + 1;
const hashBits = 18;

/** Returns the low byte of each character, so that a byte's index equals its character's index in the string. */
function bytesOf(text: string): DataView {
  const bytes = Buffer.from(text, 'latin1');
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function hashAt(bytes: DataView, at: number): number {
  const mixed = Math.imul(bytes.getInt32(at, true), 0x2c_1b_3c_6d) ^ bytes.getInt32(at + 4, true);
  return Math.imul(mixed, 0x29_7a_2d_39) >>> (32 - hashBits);
}

/**
 * Finds the fragments of all signatures in one pass. It hashes a sample of the text every few characters, and compares
 * only the fragments that have such a sample near their beginning, so the time hardly depends on the size of the
 * catalogue.
 */
export class FragmentMatcher {
  /** A bitmap of the keys of `#samples`, small enough for the CPU cache. */
  readonly #filter = new Uint8Array(2 ** hashBits / 8);
  readonly #samples: ReadonlyMap<number, readonly { readonly hit: FragmentHit; readonly offset: number }[]>;

  constructor(catalogue: readonly (LogLineSignature | LogMark)[]) {
    const all = catalogue.flatMap((owner) =>
      owner.fragments.map((fragment) => {
        const { text, pattern } = fragment;
        return { text, owner, fragment, pattern: pattern === undefined ? undefined : new RegExp(pattern) };
      }),
    );
    // Rank the signatures so that the most specific is tried first: known issues, then precise faults with a pattern,
    // then other patterns, and last those without a pattern.
    const order = ({ owner: signature, pattern }: Owner<LogLineSignature>) =>
      signature.issue !== undefined
        ? 0
        : pattern === undefined
          ? 3
          : signature.vague || signature.impact === 'notice'
            ? 2
            : 1;
    const samples = [...Map.groupBy(all, ({ text }) => text)].flatMap(([text, same]) => {
      const signatures = same.flatMap(({ owner, fragment, pattern }) =>
        isSignature(owner) ? [{ owner, fragment, pattern }] : [],
      );
      const marks = same.filter(({ owner }) => !isSignature(owner));
      const hit = { text, signatures: signatures.sort((a, b) => order(a) - order(b)), marks };
      const bytes = bytesOf(text);
      return Array.from({ length: stride }, (_, offset) => ({ hit, offset, hash: hashAt(bytes, offset) }));
    });
    this.#samples = Map.groupBy(samples, ({ hash }) => hash);
    for (const { hash } of samples) this.#filter[hash >> 3]! |= 1 << (hash & 7);
  }

  /** Returns every occurrence of a fragment in the text, ordered by `at`. */
  find(text: string): FragmentOccurrence[] {
    const bytes = bytesOf(text);
    const found: FragmentOccurrence[] = [];
    for (let at = nextSample(bytes, this.#filter, 0); at >= 0; at = nextSample(bytes, this.#filter, at + stride))
      for (const { hit, offset } of this.#samples.get(hashAt(bytes, at))!) {
        const start = at - offset;
        const end = start + hit.text.length;
        // Most candidates share only a word with the text, and their last character rejects them cheaply.
        if (start < 0 || end > text.length || text.charCodeAt(end - 1) !== hit.text.charCodeAt(end - start - 1))
          continue;
        if (text.slice(start, end) === hit.text) found.push({ at, hit });
      }
    return found;
  }
}

/**
 * Returns the position of the next sample that passes the filter, or -1. This loop scans all of the logs, and runs
 * fastest as a separate function.
 */
function nextSample(bytes: DataView, filter: Uint8Array, from: number): number {
  const last = bytes.byteLength - sampleLength;
  for (let at = from; at <= last; at += stride) {
    const hash = hashAt(bytes, at);
    if ((filter[hash >> 3]! & (1 << (hash & 7))) !== 0) return at;
  }
  return -1;
}
