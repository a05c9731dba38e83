import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { RepeatableRequest } from '../../traffic/pending/pending-traffic.ts';
import type { Trial } from '../../trial/trial.ts';
import { resolveServers } from '../../trial/who.ts';

/** The response codes of a broker that is not master yet, or no longer is. */
const notMaster: readonly number[] = [ResponseCode.SLAVE_NOT_AVAILABLE, ResponseCode.SERVICE_NOT_AVAILABLE];

/**
 * Sends each request to the new master as soon as there is one, like a client that missed the first response. The
 * master may refuse a request; the message checks decide whether it did harm. Throws `Inconclusive` if there is nothing
 * to repeat.
 */
export async function repeatToNewMaster(trial: Trial, requests: readonly RepeatableRequest[]): Promise<void> {
  if (requests.length === 0) throw new Inconclusive('No request has succeeded so far, so none can be repeated.');
  const [master] = await resolveServers(trial, 'the new master');
  const address = trial.cluster.addressOf(master!);
  const isAccepted = (request: RepeatableRequest) =>
    request(address).then(
      () => true,
      (thrown: unknown) => {
        const code = refusalCode(thrown);
        if (code === null || notMaster.includes(code)) throw thrown;
        return false;
      },
    );
  const repeat = (request: RepeatableRequest) =>
    until(
      `${master!.name} answers a repeated request`,
      () => isAccepted(request),
      () => true,
      trial.within('switch'),
    );
  const accepted = (await Promise.all(requests.map(repeat))).filter(Boolean).length;
  trial.observe('repeated', accepted, `${master!.name} accepted ${accepted} of ${requests.length} repeated requests`);
}
