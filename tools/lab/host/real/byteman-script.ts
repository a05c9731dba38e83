// Generates Byteman rules that make a JVM obey the order files of `failpoint-orders.ts`. They use only the JDK, so
// nothing needs compiling.
import path from 'node:path';
import { failpointActiveFile, failpointOrderFile, failpointReachedFile } from './failpoint-orders.ts';
import { type Failpoint, type FailpointJavaLocation, failpointLocationsInRelease } from '../../faults/failpoint.ts';
import { flushJournalRules } from './flush-journal.ts';
import { failpointDelayMs, type FailpointOrder } from '../../faults/internals.ts';

const file = (name: string) => `(new java.io.File(${JSON.stringify(name)}))`;

export function bytemanScript(release: string, folder: string, points: readonly Failpoint[]): string {
  const rules = points.flatMap((point) =>
    failpointLocationsInRelease(release, point).map((location, index) =>
      rule(`${point.name} ${index}`, location, body(folder, point, location)),
    ),
  );
  return [...rules, ...flushJournalRules(release, folder, points)].join('\n');
}

function rule(name: string, { class: className, method, at }: FailpointJavaLocation, text: string): string {
  return `RULE ${name}\nCLASS ${className}\nMETHOD ${method}\nAT ${at}\n${text}\nENDRULE\n`;
}

/**
 * Wraps a Java call that returns nothing in an always-true expression, so that it can be used in a rule's condition.
 */
const perform = (call: string) => `(${call} == null)`;

/**
 * Returns the body of a failpoint's Byteman rule. One rule handles hold, delay and fail, because Byteman rewrites a
 * class once for each rule, which delays every start. A rule's action cannot throw or return conditionally, so the
 * waiting is done in its condition.
 */
function body(folder: string, { name }: Failpoint, location: FailpointJavaLocation): string {
  const has = (order: FailpointOrder) => `${file(failpointOrderFile(folder, name, order))}.exists()`;
  const deletions = 'new java.nio.file.WatchEvent$Kind[] { java.nio.file.StandardWatchEventKinds.ENTRY_DELETE }';
  const failure = location.returns ? `return ${location.returns}` : `throw new ${location.throws}("failpoint ${name}")`;
  // Rules cannot loop, so a held thread waits for its order file to be deleted. It checks the file again after it
  // starts watching, to avoid a race.
  return `BIND active:boolean = ${file(failpointActiveFile(folder, name))}.exists() && (${location.if});
  fails:boolean = active && ${has('fail')};
  events = ${deletions};
  watcher:java.nio.file.WatchService = active && ${has('hold')} ? java.nio.file.FileSystems.getDefault().newWatchService() : null
IF active
  && (watcher == null || ${file(path.join(folder, name))}.toPath().register(watcher, events) != null)
  && (${file(failpointReachedFile(folder, name))}.createNewFile() || true)
  && (watcher == null || (((!${has('hold')}) || watcher.take() != null) && ${perform('watcher.close()')}))
  && ((!${has('delay')}) || ${perform(`delay(${failpointDelayMs})`)})
  && fails
DO ${failure}`;
}
