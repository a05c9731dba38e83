import { startOptionsOf } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Diagnostic } from '../../rule.ts';
import { readJavaOptions } from '../../../../model/deployment/auxiliary-files/java-options.ts';
import type { LocatedSetting, FileLocation, Workload } from '../../../../model/deployment/platforms/workload.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';

type Mode = 'disabled' | 'permissive' | 'enforcing';

/** A process and its TLS settings. */
interface TlsProcess {
  readonly place: FileLocation;
  readonly name: string;
  readonly isBroker: boolean;
  readonly mode: Mode;
  /** The protocol that the process uses as a client. */
  readonly asks: 'tls' | 'plain';
}

type Option = Pick<LocatedSetting, 'key' | 'value' | 'line' | 'path'>;

/** Derives a process's TLS settings from its JVM options. The last occurrence of an option wins. */
function tlsProcessOf(name: string, isBroker: boolean, where: FileLocation, options: readonly Option[]): TlsProcess {
  const find = (wanted: string) => options.findLast(({ key }) => key === wanted);
  const mode = find('tls.server.mode');
  const enable = find('tls.enable');
  const known = mode?.value === 'disabled' || mode?.value === 'enforcing' ? mode.value : 'permissive';
  const usesTls = enable === undefined ? known === 'enforcing' : isSettingTrue(enable.value);
  const wording = mode ?? enable;
  const place = wording === undefined ? where : { path: wording.path ?? where.path, line: wording.line };
  return { place, name, isBroker, mode: known, asks: usesTls ? 'tls' : 'plain' };
}

function ofContainer(workload: Workload): TlsProcess {
  const { environment, command, path } = workload;
  const texts = [
    ...environment.map(({ value, path: from = path, line }) => ({ text: value, place: { path: from, line } })),
    { text: command?.words.join(' ') ?? '', place: command ?? workload },
  ];
  const options = texts.flatMap(({ text, place }) => {
    const read = readJavaOptions({ path, text })?.options ?? [];
    return read.map(({ key, value }) => ({ key, value, path: place.path, line: place.line }));
  });
  return tlsProcessOf(workload.name, workload.role === 'broker', workload, options);
}

/**
 * Returns the TLS settings of the processes that have a start script with JVM options. The settings of other processes
 * are unknown.
 */
function byScripts(deployment: Deployment): TlsProcess[] {
  const files = deployment.files.filter(({ role, facts }) => role !== 'proxy' && !facts.workload);
  return files.flatMap((file) => {
    const [startOptions] = startOptionsOf(file, deployment);
    return startOptions === undefined
      ? []
      : [tlsProcessOf(file.path, file.role === 'broker', { path: startOptions.path, line: 1 }, startOptions.options)];
  });
}

/**
 * Reports the first server whose TLS mode rejects a broker. Brokers connect to NameServers, controllers and each other.
 */
export function tlsModeConflictDiagnostics(deployment: Deployment): Diagnostic[] {
  const containers = deployment.workloads.filter(({ role }) => role !== 'proxy').map(ofContainer);
  const servers = [...containers, ...byScripts(deployment)];
  const byAsking = Map.groupBy(
    servers.filter(({ isBroker }) => isBroker),
    ({ asks }) => asks,
  );
  const refused = { disabled: 'tls', enforcing: 'plain', permissive: null } as const;
  for (const server of servers) {
    const asking = refused[server.mode];
    const client = asking === null ? undefined : byAsking.get(asking)?.find(({ name }) => name !== server.name);
    if (client === undefined) continue;
    const speaks = client.asks === 'tls' ? 'uses TLS' : 'does not use TLS';
    const text = `-Dtls.server.mode=${server.mode} in ${server.name}, but ${client.name} ${speaks}`;
    return [{ case: 'modes', file: server.place, line: server.place.line, text, places: [client.place] }];
  }
  return [];
}
