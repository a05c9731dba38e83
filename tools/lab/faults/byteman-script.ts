// Generates Byteman rules that make a JVM obey the order files of `failpoint-orders.ts`. They use only the JDK, so
// nothing needs compiling.
import path from 'node:path';
import { failpointDelayMs, type FailpointOrder, orderFile, failpointOrders, reachedFile } from './failpoint-orders.ts';
import { type Failpoint, type JavaLocation, locationsIn } from './failpoint.ts';
import { journalRules } from './flush-journal.ts';

const file = (name: string) => `(new java.io.File(${JSON.stringify(name)}))`;

export function bytemanScript(release: string, folder: string, points: readonly Failpoint[]): string {
  const rules = points.flatMap((point) =>
    locationsIn(release, point).flatMap((location, index) =>
      failpointOrders.map((order) =>
        rule(`${point.name} ${index} ${order}`, location, body(folder, point, location, order)),
      ),
    ),
  );
  return [...rules, ...journalRules(release, folder, points)].join('\n');
}

function rule(name: string, { class: className, method, at }: JavaLocation, text: string): string {
  return `RULE ${name}\nCLASS ${className}\nMETHOD ${method}\nAT ${at}\n${text}\nENDRULE\n`;
}

function body(folder: string, { name }: Failpoint, location: JavaLocation, order: FailpointOrder): string {
  const ordered = orderFile(folder, name, order);
  const applies = `${file(ordered)}.exists() && (${location.if})`;
  const reached = `${file(reachedFile(folder, name))}.createNewFile()`;
  if (order === 'delay') return `IF ${applies}\nDO ${reached}; delay(${failpointDelayMs})`;
  const failure = location.returns ? `return ${location.returns}` : `throw new ${location.throws}("failpoint ${name}")`;
  if (order === 'fail') return `IF ${applies}\nDO ${reached}; ${failure}`;
  // Rules cannot loop, so the thread waits for its order file to be deleted. It checks the file again after it starts
  // watching, to avoid a race.
  return `BIND events = new java.nio.file.WatchEvent$Kind[] { java.nio.file.StandardWatchEventKinds.ENTRY_DELETE };
  watcher:java.nio.file.WatchService = ${applies} ? java.nio.file.FileSystems.getDefault().newWatchService() : null
IF watcher != null
DO ${file(path.dirname(ordered))}.toPath().register(watcher, events);
  ${reached};
  ${file(ordered)}.exists() ? watcher.take() : null;
  watcher.close()`;
}
