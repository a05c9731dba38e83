import type { SimulatedProcess } from '../virtual-time.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { registerBroker } from '../../remoting/commands/namesrv/register-broker.ts';
import { decodeHeader, encodeHeader } from '../../remoting/header.ts';
import { namesrvAddress } from './names.ts';
import type { ReplicaSimulationContext } from './world.ts';

/** Starts a minimal NameServer, which only gives slaves the addresses of the most recently registered master. */
export function startNameServer({ network }: ReplicaSimulationContext): void {
  const process: SimulatedProcess = { alive: true, frozenUntilMs: 0 };
  let master = { masterAddr: '', haServerAddr: '' };
  network.listen(namesrvAddress, process).handle(registerBroker.code, ({ extFields }) => {
    const { brokerId, brokerAddr, haServerAddr } = decodeHeader(registerBroker.request, extFields);
    if (brokerId === 0) master = { masterAddr: brokerAddr ?? '', haServerAddr: haServerAddr ?? '' };
    const known = brokerId === 0 || master.masterAddr === '' ? {} : master;
    return { code: ResponseCode.SUCCESS, extFields: encodeHeader(registerBroker.response, known) };
  });
}
