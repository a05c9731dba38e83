import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import type { SegmentFacts, SegmentSizeKey } from '../../../../model/deployment/store/store-facts.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** The size of a consume queue entry. A broker rounds the size of its consume queue files up to a multiple of this. */
const entryBytes = 20;
/** The first release that spells `mapedFileSize…` as `mappedFileSize…`. */
const renamedSince = '4.5.2';
const renamed = {
  mapedFileSizeConsumeQueue: 'mappedFileSizeConsumeQueue',
  mapedFileSizeCommitLog: 'mappedFileSizeCommitLog',
} as const;

function sizeOf(broker: ConfFile, key: SegmentSizeKey): number {
  const bytes = broker.number(key);
  return key === 'mappedFileSizeConsumeQueue' ? Math.ceil(bytes / entryBytes) * entryBytes : bytes;
}

/** Reports configured sizes that differ from the files on disk, in one finding per store. */
function wrongSizes(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined || broker.flag('enableDLegerCommitLog')) return [];
  const sizes = Object.entries(store.sizes) as [SegmentSizeKey, SegmentFacts][];
  const wrong = sizes.filter(([key, { bytes }]) => sizeOf(broker, key) !== bytes);
  const [first, ...others] = wrong.toSorted(([a], [b]) => Number(!broker.given(a)) - Number(!broker.given(b)));
  if (first === undefined) return [];
  const wording = [first, ...others].map(([key, { folder, bytes }]) => {
    const setting =
      broker.given(key) === undefined ? `${key} is ${broker.text(key)} by default` : `${key} = ${broker.text(key)}`;
    return `${setting}, but the files in ${folder} are ${bytes} bytes long`;
  });
  const lines = [first, ...others].map(([key, { bytes }]) => `${key} = ${bytes}`);
  const places = others.filter(([key]) => broker.given(key)).map(([key]) => broker.place(key));
  const remedy = markAdviceFromSource(`Set ${lines.join(' and ')} to match the store.`);
  return [{ ...diagnosticAt('other-size', broker, first[0], wording.join('; ')), remedy, places }];
}

/** Reports the pre-4.5.2 key names, which tutorials still copy, unless their value equals the effective size. */
function formerNames(broker: ConfFile): Diagnostic[] {
  // Up to 4.5.1 these keys take effect, so the files have their sizes.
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
  // `wrongSizes` already reports this store, with the value to set.
  if (made !== undefined && made !== real) return [];
  const text = `${first.key} = ${first.value.trim()} has no effect: from ${renamedSince} on the key is ${now}, and new files are ${real} bytes long`;
  const places = others.map(({ key }) => broker.place(key));
  const remedy =
    made === undefined
      ? bySize(broker, changes)
      : 'Remove the line. If you correct the key name, the broker exits with code 253.';
  return [{ ...diagnosticAt('former-name', broker, first.key, text), places, remedy }];
}

/**
 * Returns a remedy that tells the user to check the sizes of the store's files. Only these sizes show whether the old
 * key ever took effect.
 */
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
