// Computes a group's bit positions in the filter bitmap (`BloomFilter.createByFn`). This broker writes no bitmaps, but
// saves the positions in consumerFilter.json so that an Apache broker can load the file.
export interface BloomFilter {
  readonly bitNum: number;
  positions(text: string): number[];
}

/**
 * Creates the Bloom filter for these settings.
 * @param errorRate the false positive rate in percent (`maxErrorRateOfBloomFilter`)
 * @param groups the expected number of consumer groups with a filter (`expectConsumerNumUseFilter`)
 */
export function createBloomFilter(errorRate: number, groups: number): BloomFilter {
  const hashes = Math.ceil(Math.log2(100 / errorRate));
  const bitNum = 8 * Math.ceil(Math.ceil(groups * Math.log2(100 / errorRate) * Math.LOG2E) / 8);
  return {
    bitNum,
    positions(text) {
      const hash = murmur3(Buffer.from(text));
      const low = Number(BigInt.asIntN(32, hash));
      const high = Number(BigInt.asIntN(32, hash >> 32n));
      return Array.from({ length: hashes }, (_, i) => {
        const combined = (low + Math.imul(i + 1, high)) | 0;
        return (combined < 0 ? ~combined : combined) % bitNum;
      });
    },
  };
}

const factor1 = 0x87c37b91114253d5n;
const factor2 = 0x4cf5ad432745937fn;

/** First 64 bits of MurmurHash3 x64 128 with seed 0. */
function murmur3(bytes: Buffer): bigint {
  const padded = Buffer.alloc(16 * Math.floor(bytes.length / 16 + 1));
  bytes.copy(padded);
  const length = BigInt(bytes.length);
  let h1 = 0n;
  let h2 = 0n;
  for (let at = 0; at < padded.length; at += 16) {
    const k1 = times(rotate(times(padded.readBigUInt64LE(at), factor1), 31n), factor2);
    const k2 = times(rotate(times(padded.readBigUInt64LE(at + 8), factor2), 33n), factor1);
    if (at + 16 > bytes.length) {
      h1 ^= k1;
      h2 ^= k2;
      break;
    }
    h1 = word(times(word(rotate(h1 ^ k1, 27n) + h2), 5n) + 0x52dce729n);
    h2 = word(times(word(rotate(h2 ^ k2, 31n) + h1), 5n) + 0x38495ab5n);
  }
  h1 = word((h1 ^ length) + (h2 ^ length));
  h2 = word((h2 ^ length) + h1);
  return word(mixed(h1) + mixed(h2));
}

function mixed(h: bigint): bigint {
  const once = times(h ^ (h >> 33n), 0xff51afd7ed558ccdn);
  const twice = times(once ^ (once >> 33n), 0xc4ceb9fe1a85ec53n);
  return twice ^ (twice >> 33n);
}

function word(value: bigint): bigint {
  return BigInt.asUintN(64, value);
}

function times(a: bigint, b: bigint): bigint {
  return word(a * b);
}

function rotate(value: bigint, bits: bigint): bigint {
  return word(value << bits) | (value >> (64n - bits));
}
