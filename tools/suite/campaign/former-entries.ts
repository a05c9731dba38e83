// The journals of earlier versions lack `injected`, `loss` and `origin`. The runs that remain in the campaign's folder supply them.
import { globSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { isLoss } from '../../lab/judge/checks.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { hardwareText } from '../conformance/provenance.ts';
import { type Journal, readJournal } from '../conformance/resume/journal.ts';
import type { RunOrigin } from '../report/origin.ts';
import { byCase, caseIdsOf, faultKind, isFault } from './action.ts';
import { type JournalEntry, scheduleLoss } from './journal.ts';
import { progressOf, type TimedProgress } from './progress.ts';
import type { CheckedEntry } from './search-record.ts';

/** Throws `SetupError` if the folder does not say what was tested. The hardware is taken to be this machine's. */
export function completedEntries(
  folder: string,
  entries: readonly JournalEntry[],
): (CheckedEntry & { origin: RunOrigin })[] {
  let origin: RunOrigin | undefined;
  return entries.map((entry) => {
    if (entry.endedMs === undefined) throw new SetupError(`${folder} is too old: its journal does not count faults.`);
    if (entry.origin !== undefined) return entry as CheckedEntry & { origin: RunOrigin };
    origin ??= formerOrigin(folder);
    return { ...(entry as JournalEntry & TimedProgress), ...formerProgress(folder, entry), origin };
  });
}

function formerOrigin(folder: string): RunOrigin {
  const journals = globSync('run-*/journal.ndjson', { cwd: folder }).map((file) =>
    readJournal(path.join(folder, path.dirname(file))),
  );
  const commits = new Set(journals.flatMap(({ results }) => results.map(({ result }) => result.commit)));
  const builds = new Set(
    journals.map(({ first: { request } }) => [request.target, request.fixes, request.seed].join()),
  );
  if (commits.size !== 1 || builds.size !== 1 || journals[0]!.first.request.fixes !== undefined)
    throw new SetupError(`${folder} does not say which build and commit it tested. Run a new campaign.`);
  const { target, profile, seed } = journals[0]!.first.request;
  const [commit] = commits;
  return { target, profile: profile ?? parseTargets(target).defaultProfile, seed, hardware: hardwareText(), commit };
}

function formerProgress(folder: string, entry: JournalEntry): Pick<CheckedEntry, 'injected' | 'loss'> {
  const { schedule, verdict, cause, evidence } = entry;
  const kept =
    evidence === undefined ? undefined : resultIn(readJournal(path.join(folder, evidence.split(path.sep)[0]!)));
  if (kept !== undefined) return { injected: progressOf(schedule, kept).injected, loss: scheduleLoss(kept) };
  const isLost = cause?.check !== undefined && isLoss({ check: cause.check });
  return { injected: formerFaults(entry), loss: verdict === 'pass' ? 'no' : isLost ? 'yes' : 'suspected' };
}

const resultIn = ({ results }: Journal) => (results.length === 1 ? results[0]!.result : undefined);

/** The journal has the number of the faults, but does not say which action of a skipped case was left out. */
function formerFaults({ schedule, cases = [], faults = 0 }: JournalEntry): string[][] {
  const isSkipped = (id: string) => cases.some((one) => one.id === id && one.result === 'skipped');
  const groups = byCase(schedule.actions)
    .filter((own) => !caseIdsOf(own).some(isSkipped))
    .map((own) => own.filter(isFault).map(faultKind));
  const named = groups.flat().length <= faults ? groups : [];
  const unnamed = Array.from({ length: faults - named.flat().length }, () => 'unrecorded');
  return [unnamed, ...named].filter(({ length }) => length > 0);
}
