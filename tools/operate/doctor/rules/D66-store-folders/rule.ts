import path from 'node:path';
import { lt } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { defaultStoreOf, mayBeDefaultStore } from '../../../../model/deployment/home-folder.ts';

const root = 'storePathRootDir';
const log = 'storePathCommitLog';
/** The first release whose commit log defaults to a folder below storePathRootDir. */
const logFollowsSince = '4.9.4';

/** Checks the store paths in the configuration, without looking at the store. */
function folders(broker: ConfFile): Diagnostic[] {
  const [hasRoot, hasLog] = [root, log].map((key) => (broker.given(key)?.value.trim() ?? '') !== '');
  const folder = normal(broker.text(log));
  const isAtHome = path.posix.basename(folder) === 'commitlog' && mayBeDefaultStore(broker, path.posix.dirname(folder));
  if (hasLog && !hasRoot) return isAtHome ? [] : [halfMoved(broker, folder)];
  if (hasLog && folder === normal(broker.text(root)))
    return [diagnosticAt('one-folder', broker, log, `${log} and ${root} are both ${broker.text(root)}`)];
  if (!hasRoot || hasLog || broker.text(root) === defaultStoreOf(broker) || !lt(broker.version, logFollowsSince))
    return [];
  const text = `${root} = ${broker.text(root)} without ${log}: ${broker.version} keeps the commit log in ${defaultStoreOf(broker)}`;
  return [diagnosticAt('log-left', broker, root, text)];
}

function halfMoved(broker: ConfFile, folder: string): Diagnostic {
  const parent = path.posix.dirname(folder);
  const whole = path.posix.basename(folder) === 'commitlog' ? parent : path.posix.join(parent, 'store');
  const remedy = `Check the store first, in ~/store. If it has no data, set ${root} = ${whole} here. If it has data, set ${root} to the absolute path of ~/store instead.`;
  return { ...diagnosticAt('half-moved', broker, log, `${log} = ${broker.text(log)} without ${root}`), remedy };
}

/** Compares the configured commit log path with the given store. */
function storedLog(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  if (store === undefined) return [];
  const { mappedFileSizeCommitLog: segments, mappedFileSizeConsumeQueue: queues } = store.sizes;
  const place = normal(broker.text(log));
  const rootFolder = normal(broker.text(root));
  const isInside = place === '.' || place.startsWith(`${rootFolder}/`);
  if (segments !== undefined && !isInside)
    return [
      diagnosticAt(
        'log-elsewhere',
        broker,
        log,
        `the commit log is in ${segments.folder}, but ${log} = ${broker.text(log)}`,
      ),
    ];
  if (segments !== undefined || queues === undefined || !isInside) return [];
  const text = `${store.path} has consume queues but no commit log; this broker looks for the log ${place === '.' ? `under ${root}` : `in ${place}`}`;
  return [diagnosticAt('log-missing', broker, broker.given(log) === undefined ? root : log, text)];
}

function normal(folder: string): string {
  return path.posix.normalize(folder.trim()).replace(/(.)\/$/, '$1');
}

const deletes =
  'A broker that finds no commit log deletes all consume queues in the store, resets the consumer offsets, and reports "boot success".';

export const rule: Rule = {
  title: 'The parts of a store are kept together',
  cases: {
    'log-elsewhere': {
      severity: 'error',
      harm: 'data',
      finds: 'a storePathCommitLog outside a store that has a commit log (--store)',
      consequence: deletes,
      remedy:
        'Check both folders before the broker starts, and set storePathCommitLog to the one with the newest files.',
      reason: 'Queues without a commit log are treated as leftovers.',
      proof: 'no scenario moves a commit log',
      leadsTo: ['D65/other-size'],
    },
    'log-missing': {
      severity: 'error',
      harm: 'data',
      finds: 'a store with consume queues but no commit log where the broker looks for it (--store)',
      consequence: deletes,
      remedy:
        'Look for the commit log before the broker starts, first in ~/store/commitlog, and set storePathCommitLog to its folder. Ignore this for a copy that was made without the log.',
      reason: 'Queues without a commit log are treated as leftovers.',
      proof: 'no scenario moves a commit log',
    },
    'one-folder': {
      severity: 'error',
      harm: 'start',
      finds: 'one folder for storePathRootDir and storePathCommitLog',
      consequence:
        'The broker treats its other files as commit log segments and exits with code 253 (from 5.0 on, at its second start): "length not matched message store config value".',
      remedy:
        'Check the store first. For a new store, remove storePathCommitLog. If it has messages, back it up and leave the line: with another path, the broker starts without them. Switchlab has no tested repair for such a store.',
      reason: 'Every file in the commit log folder must be a segment.',
      proof: 'no scenario moves a commit log',
    },
    'half-moved': {
      severity: 'warning',
      finds: 'storePathCommitLog without storePathRootDir',
      consequence:
        "Only the commit log is stored at that path. Queues, topics, consumer offsets and the checkpoint stay in ~/store, which may be on another disk, or outside a container's volumes.",
      remedy: 'Check whether ~/store has data. If so, set storePathRootDir to the absolute path of that folder.',
      reason: 'Everything except the commit log is under storePathRootDir.',
      proof: 'the lab gives every broker its own folder',
    },
    'log-left': {
      severity: 'warning',
      finds: 'storePathRootDir without storePathCommitLog before 4.9.4',
      consequence:
        "The commit log stays in ~/store/commitlog, which may be on another disk, or outside a container's volumes. After an upgrade to 4.9.4 or newer, the broker looks under storePathRootDir, finds no log, deletes every consume queue, and reports success.",
      remedy: `Check whether ~/store/commitlog has files. If so, set ${log} to that folder before you upgrade. For a new broker, use a folder under ${root}.`,
      reason: 'Before 4.9.4 the default of storePathCommitLog did not follow storePathRootDir.',
      proof: 'the lab gives every broker its own folder',
    },
  },
  check: ({ brokers }) => {
    // A DLedger commit log does not use storePathCommitLog.
    const withoutDledger = brokers.filter((broker) => !broker.flag('enableDLegerCommitLog'));
    return withoutDledger.flatMap((broker) => folders(broker).concat(storedLog(broker)));
  },
};
