import { verifyConfinement } from '../../machine/confinement.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { clusterPorts } from '../../machine/ports.ts';
import { createProcess } from '../../machine/processes.ts';
import { createProxy } from '../../network/proxy.ts';
import type { Host, ProcessLauncher } from '../host.ts';
import { type FailpointSupport, prepareFailpointSupport, instrumentProcess } from './install-failpoints.ts';
import { realInternals } from './internals.ts';

/**
 * Creates the host that runs real processes.
 * @param toxiproxyUrl the API address of the link server (Toxiproxy). If null, connections are direct.
 */
export function realHost(toxiproxyUrl: string | null = null): Host {
  return {
    // A proxy's name includes its address, which is unique on this machine, because many clusters can share the link
    // server.
    createProxy:
      toxiproxyUrl === null
        ? null
        : ({ from, listen, upstream }) =>
            createProxy(toxiproxyUrl, `${from}_${listen.replace(':', '_')}`, listen, upstream),
    createFolder: temporaryFolder,
    createPorts: clusterPorts,
    adapt: (targets) => targets,
    launcher: async ({ all }, hasFailpoints) =>
      realLauncher(hasFailpoints ? await prepareFailpointSupport(all) : undefined),
    requireReal: () => undefined,
  };
}

/**
 * Creates the launcher of real processes.
 * @param support undefined if the processes run without failpoints
 */
export function realLauncher(support?: FailpointSupport): ProcessLauncher {
  return {
    instrument: (...process) => instrumentProcess(support, ...process),
    verifyConfinement,
    createProcess,
    internalsOf: realInternals,
  };
}
