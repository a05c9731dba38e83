import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { clientContainersIn, diagnosticAtPlace } from '../../analysis/docker.ts';
import { parseEndpoint, isLoopback } from '../../../../model/deployment/host.ts';
import { listenPort } from '../../../../model/deployment/ports.ts';
import type { Rule, Diagnostic } from '../../rule.ts';

/** Returns the address at which another container can reach the NameServer that is defined in the file at `path`. */
function namesrvIn(path: string, { namesrvs }: Deployment): string {
  const namesrv = namesrvs.find(({ facts }) => facts.workload?.path === path);
  const { workload = null } = namesrv?.facts ?? {};
  const [name] = workload?.onHostNetwork ? [] : (workload?.docker?.names ?? []);
  const port = namesrv === undefined ? 9876 : listenPort(namesrv, 9876);
  return `${name ?? '<address of this machine>'}:${port}`;
}

function findProblems(deployment: Deployment): Diagnostic[] {
  return clientContainersIn(deployment).flatMap(({ path, name, namesrvAddr }) => {
    if (namesrvAddr === null) return [];
    const addresses = splitAddresses(namesrvAddr.value);
    const loopback = addresses.find((address) => isLoopback(parseEndpoint(address)?.host ?? ''));
    if (loopback === undefined) return [];
    const place = { path: namesrvAddr.path ?? path, line: namesrvAddr.line };
    const text = `container "${name}" looks for its NameServer at ${loopback}`;
    return [
      diagnosticAtPlace(
        'loopback',
        place,
        text,
        `Use the NameServer's address instead: "${namesrvIn(path, deployment)}".`,
      ),
    ];
  });
}

export const rule: Rule = {
  title: 'A dashboard in a container reaches a NameServer',
  cases: {
    loopback: {
      severity: 'warning',
      finds: 'a dashboard or an exporter in a container with a loopback address as NameServer',
      consequence:
        'Inside the container, 127.0.0.1 is the container itself. The pages stay empty or show "connect to [127.0.0.1:9876] failed" (in older versions, "connect to <null> failed").',
      remedy: "Use the NameServer's service name.",
      reason: 'Every container has its own loopback interface.',
      proof: 'no scenario runs containers',
    },
  },
  check: findProblems,
};
