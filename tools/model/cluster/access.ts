import { javaProperties } from '../../../reference-impl/base/java-options.ts';
import { readMqadminAccount, readMqadminTls } from '../../../reference-impl/admin/credentials.ts';
import type { ReadOnlyClientOptions } from './read-only-client.ts';

/**
 * The credentials that mqadmin would use: `conf/tools.yml` below ROCKETMQ_HOME, and `-Dtls.` options in JAVA_OPT_EXT.
 */
export function mqadminCredentials(env: NodeJS.ProcessEnv): Pick<ReadOnlyClientOptions, 'account' | 'tls'> {
  return { account: readMqadminAccount(env.ROCKETMQ_HOME), tls: readMqadminTls(javaProperties(env), 'new') };
}
