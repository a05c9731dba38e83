import { errorText, SwitchlabError } from '../../base/errors.ts';
import type { Timer } from '../../base/clock.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import type { AccessControl, AccessDependencies } from '../access-control.ts';
import { isSignedWith } from '../signature-check.ts';
import { Accounts } from './accounts.ts';
import { missingPermission } from './authorize.ts';
import { accountRequestHandlers } from './requests.ts';

/** Interval at which the ACL files are polled for changes. */
const pollIntervalMs = 5000;

/**
 * Opens ACL 1.0 (`aclEnable`, accounts in YAML files). Release 5 behaves like 5.3.2, the last version with ACL 1.0.
 * Throws ROCKETMQ_HOME_MISSING and the errors of `Accounts`.
 */
export function openAccounts(dependencies: AccessDependencies): AccessControl {
  const { release, log, clock, config } = dependencies;
  const { rocketmqHome } = config();
  if (rocketmqHome === '')
    throw new SwitchlabError('ROCKETMQ_HOME_MISSING', 'aclEnable = true needs the folder with conf/plain_acl.yml.');
  const accounts = new Accounts(rocketmqHome, release, log);
  let timer: Timer | null = null;
  const reloadFiles = () => {
    try {
      accounts.refresh();
    } catch (thrown) {
      log.error({ error: errorText(thrown) }, 'The files of accounts cannot be read: the known accounts stay.');
    }
  };
  const refusal = (request: RemotingCommand, connection: Connection): string | null => {
    const { table, takenOut } = accounts;
    const host = hostOf(connection);
    if (table.isWhite(host)) return null;
    const accessKey = request.extFields?.AccessKey;
    if (accessKey === undefined) return 'No accessKey is configured';
    const account = table.find(accessKey);
    if (account === null)
      return takenOut.has(accessKey)
        ? `No PlainAccessResource for accessKey=${accessKey}`
        : `No acl config for ${accessKey}`;
    if (account.isWhite(host)) return null;
    if (!isSignedWith(account.secretKey, request, release)) return `Check signature failed for accessKey=${accessKey}`;
    return missingPermission(account, request, release, config().brokerClusterName);
  };
  return {
    guard(request, connection) {
      const text = refusal(request, connection);
      if (text === null) return null;
      return { code: ResponseCode.SYSTEM_ERROR, remark: `org.apache.rocketmq.acl.common.AclException: ${text}` };
    },
    handlers: accountRequestHandlers(accounts, dependencies),
    start() {
      timer = clock.every(pollIntervalMs, reloadFiles);
    },
    stop: () => timer?.cancel(),
    persist() {
      // Nothing to do: each change is written before its response.
    },
  };
}

/**
 * Returns the peer's IP address, with an IPv4-mapped IPv6 address converted to IPv4. Returns an empty string if the
 * address was forwarded by a proxy, because such an address can be forged.
 */
function hostOf({ remoteAddress, isForwarded }: Connection): string {
  if (isForwarded) return '';
  return remoteAddress.slice(0, remoteAddress.lastIndexOf(':')).replace(/^::ffff:(?=\d+\.)/i, '');
}
