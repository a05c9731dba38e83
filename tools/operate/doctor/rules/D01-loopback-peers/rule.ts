import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import { controllerAddressKey, memberAddresses } from '../../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, isLoopback } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';

/** Describes a controller or broker on another machine, which makes a loopback address wrong; null if there is none. */
function describeRemoteServer(file: ConfFile, deployment: Deployment): string | null {
  const remote = memberAddresses(file).find((address) => !isLoopback(parseEndpoint(address)?.host ?? 'localhost'));
  if (remote !== undefined) return `a controller at ${remote}`;
  const dials = deployment.brokers.flatMap((broker) => splitAddresses(broker.text('controllerAddr')));
  const contacted = dials.find((address) => !isLoopback(parseEndpoint(address)?.host ?? 'localhost'));
  if (contacted !== undefined) return `a broker that connects to ${contacted}`;
  const brokers = deployment.brokers.map((broker) => deployment.hostOf(broker));
  const fileHost = deployment.hostOf(file);
  const host = brokers.find((name) => name !== null && !isLoopback(name) && name !== fileHost);
  return host ? `a broker on ${host}` : null;
}

export const rule: Rule = {
  title: 'Controllers are listed with addresses that brokers and other controllers can reach',
  cases: {
    loopback: {
      severity: 'error',
      finds:
        "a loopback address in a controller's peer list, while a broker or another controller is on another machine",
      consequence:
        "Brokers get the leader's address from the controllers. With a loopback address, a broker connects to its own machine and never comes online. The other controllers cannot reach this one either.",
      remedy: 'List each controller with an address that every broker and controller can reach.',
      requirement: 'CTL-CFG-18',
      proof: { scenario: 'controllers-form-group' },
    },
  },
  check: (deployment) =>
    deployment.controllers.flatMap((file) => {
      const loopback = memberAddresses(file).find((address) => isLoopback(parseEndpoint(address)?.host ?? ''));
      const other = describeRemoteServer(file, deployment);
      if (loopback === undefined || other === null) return [];
      const key = controllerAddressKey(file);
      return [diagnosticAt('loopback', file, key, `${key} lists ${loopback}, but the cluster has ${other}`)];
    }),
};
