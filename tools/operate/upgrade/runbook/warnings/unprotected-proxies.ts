import { t } from '../../../../base/text/language.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { DeployedServer, UpgradeInput } from '../../site/server.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { isUpgraded } from '../../plan/steps-on.ts';

/**
 * Warns about proxies inside brokers that would lose their access control, because the new release ignores `enableACL`.
 */
export function unprotectedProxyDangers(
  { members, script, serverOf, from, to }: PlannedFiles & Pick<UpgradeInput, 'from' | 'to'>,
  proxies: readonly ConfFile[],
): string[] {
  const isChecking = ({ facts }: ConfFile, version: string | null) => {
    const read = new ConfFile({ ...facts, version: version ?? facts.version });
    return ['enableACL', 'authenticationEnabled'].some((key) => read.given(key) !== undefined && read.flag(key));
  };
  const opened = proxies.filter((proxy) => isChecking(proxy, from.rocketmq) && !isChecking(proxy, to.rocketmq));
  if (
    opened.length === 0 ||
    !members.some((member) => isUpgraded(script, member) && hasEmbeddedProxy(serverOf(member)))
  )
    return [];
  return [
    t`Do not begin yet: ${to.rocketmq} ignores enableACL in ${[...new Set(opened.map(({ path }) => path))].join(', ')}, so the proxy of an upgraded broker would accept gRPC clients without an account. Set authenticationEnabled and authorizationEnabled, with their providers, in the file that the new release reads.`,
  ];
}

export function hasEmbeddedProxy(server: DeployedServer | null): boolean {
  const start =
    server?.container?.workload.command?.words.join(' ') ?? server?.sources.get(server.file.facts.start?.path ?? '');
  return server?.role === 'broker' && start?.includes('--enable-proxy') === true;
}
