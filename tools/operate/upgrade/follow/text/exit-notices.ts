// Reminders to wait until a stopped server's process has exited. A poll sees only that the server has closed its port,
// which happens before it has flushed its store.
import { t } from '../../../../base/text/language.ts';

export const afterStopNotice = (servers: readonly string[]) =>
  t`Continue only when the process of ${servers.join(', ')} has exited: follow sees only its port.`;

export const beforeStartNotice = (servers: readonly string[]) =>
  t`Do not start ${servers.join(', ')} until its previous process has exited.`;
