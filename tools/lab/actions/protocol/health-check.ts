import { once } from 'node:events';
import { connect } from 'node:net';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import type { Trial } from '../../trial/trial.ts';

/** Opens and closes connections to the master's HA port, as a TCP health check does. */
export async function probeHaPort(trial: Trial, times: number): Promise<void> {
  const master = await trial.master();
  const { host, port } = parseAddress(master.ports[1]!.listens);
  for (let i = 0; i < times; i++) {
    const socket = connect({ host, port });
    await once(socket, 'connect');
    socket.destroy();
    await once(socket, 'close');
  }
  trial.observe('knocked', times, `${times} connections to the HA port of ${master.name}`);
}
