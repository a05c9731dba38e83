import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { at, type Rule, type Diagnostic } from '../../rule.ts';
import type { Segments, SizeKey } from '../../../../model/deployment/store/store-facts.ts';

/** A queue has whole entries: 20 bytes each. */
const entryBytes = 20;
/** From here on the keys have two p. */
const renamedSince = '4.5.2';
const renamed = {
  mapedFileSizeConsumeQueue: 'mappedFileSizeConsumeQueue',
  mapedFileSizeCommitLog: 'mappedFileSizeCommitLog',
} as const;

function sizeOf(broker: ConfFile, key: SizeKey): number {
  const bytes = broker.number(key);
  return key === 'mappedFileSizeConsumeQueue' ? Math.ceil(bytes / entryBytes) * entryBytes : bytes;
}

/** What the files on disk contradict: one finding for a store, as the broker needs all of the sizes. */
function wrongSizes(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined || broker.flag('enableDLegerCommitLog')) return [];
  const sizes = Object.entries(store.sizes) as [SizeKey, Segments][];
  const wrong = sizes.filter(([key, { bytes }]) => sizeOf(broker, key) !== bytes);
  const [first, ...others] = wrong.toSorted(([a], [b]) => Number(!broker.given(a)) - Number(!broker.given(b)));
  if (first === undefined) return [];
  const wording = [first, ...others].map(([key, { folder, bytes }]) => {
    const own =
      broker.given(key) === undefined ? `${key} is ${broker.text(key)} by default` : `${key} = ${broker.text(key)}`;
    return `${own}, but the files in ${folder} are ${bytes} bytes long`;
  });
  const lines = [first, ...others].map(([key, { bytes }]) => `${key} = ${bytes}`);
  const places = others.filter(([key]) => broker.given(key)).map(([key]) => broker.place(key));
  const remedy = `Set ${lines.join(' and ')} to match the store.`;
  return [{ ...at('other-size', broker, first[0], wording.join('; ')), remedy, places }];
}

/** Lines of 4.5.1 and older that tutorials go on to copy. One that has the size in force anyway misleads nobody. */
function formerNames(broker: ConfFile): Diagnostic[] {
  // Before, the lines counted, and the files have their sizes.
  if (!gte(broker.version, renamedSince) || !gte(broker.facts.from ?? broker.version, renamedSince)) return [];
  const keys = Object.keys(renamed) as (keyof typeof renamed)[];
  const lines = keys.flatMap((key) => broker.facts.pairs.findLast((pair) => pair.key === key) ?? []);
  const changes = lines.filter(
    ({ key, value }) => Number(value) !== sizeOf(broker, renamed[key as keyof typeof renamed]),
  );
  const [first, ...others] = changes;
  if (first === undefined) return [];
  const now = renamed[first.key as keyof typeof renamed];
  const real = sizeOf(broker, now);
  const made = broker.facts.store?.sizes[now]?.bytes;
  // The files are told to have another size already, with what to write.
  if (made !== undefined && made !== real) return [];
  const text = `${first.key} = ${first.value.trim()} has no effect: from ${renamedSince} on the key is ${now}, and new files are ${real} bytes long`;
  const places = others.map(({ key }) => broker.place(key));
  const remedy =
    made === undefined
      ? bySize(broker, changes)
      : 'Remove the line. If you correct the key name, the broker exits with code 253.';
  return [{ ...at('former-name', broker, first.key, text), places, remedy }];
}

/** Only the files tell which release made them. */
function bySize(broker: ConfFile, lines: readonly { readonly key: string; readonly value: string }[]): string {
  const root = broker.text('storePathRootDir').replace(/\/$/, '');
  const advice = lines.map(({ key, value }) => {
    const now = renamed[key as keyof typeof renamed];
    const files =
      now === 'mappedFileSizeConsumeQueue'
        ? `${root}/consumequeue/*/*`
        : broker.text('storePathCommitLog') || `${root}/commitlog`;
    return `run ls -l ${files}. If they are ${value.trim()} bytes long, set ${now} = ${value.trim()}; if not, remove the line.`;
  });
  return `Check the store first: ${advice.join(' Then ')}`;
}

export const rule: Rule = {
  title: "The sizes of the store's files match the configuration",
  cases: {
    'other-size': {
      severity: 'error',
      harm: 'start',
      finds: 'a mappedFileSize… that differs from the size of the files in the store (--store)',
      consequence:
        'The broker exits with code 253: "length not matched message store config value, please check it manually".',
      remedy: 'Check the store first: the configuration must match the size of its existing files.',
      reason: 'A broker opens only files of the configured size.',
      proof: 'the process exits immediately, and no scenario changes the sizes of a store',
    },
    'former-name': {
      severity: 'warning',
      harm: 'misled',
      finds: 'mapedFileSizeCommitLog or mapedFileSizeConsumeQueue, with one p, from 4.5.2 on',
      consequence:
        'A store created by 4.5.2 or later works. With an older store, whose files have the configured size, the broker exits with code 253: "length not matched message store config value".',
      remedy:
        'Check the store first: if its files have the size in this line, correct the key name; if not, remove the line.',
      reason: 'The keys were renamed in 4.5.2, and the former names are ignored.',
      proof: 'the process exits immediately, and no scenario changes the sizes of a store',
    },
  },
  check: ({ brokers }) => brokers.flatMap((broker) => [...wrongSizes(broker), ...formerNames(broker)]),
};
