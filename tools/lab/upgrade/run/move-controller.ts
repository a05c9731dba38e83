import { type SiteMember, listenAddress } from '../site.ts';

/** NameServer keys that a standalone controller does not need. */
export const namesrvKeys = ['listenPort', 'kvConfigPath', 'enableControllerInNamesrv'];

/** The standalone process that an embedded controller can become, with the same address and data. */
export function standaloneControllerOf(namesrv: SiteMember, name: string): SiteMember {
  const controllerSettings = Object.entries(namesrv.prepared.config).filter(([key]) => !namesrvKeys.includes(key));
  const address = namesrv.controllerAddress!;
  const serves = [{ role: 'controller' as const, listens: listenAddress(address) }];
  const prepared = namesrv.prepared.cloneWith({
    name,
    role: 'controller',
    serves,
    config: Object.fromEntries(controllerSettings),
  });
  return { ...namesrv, name, role: 'controller', joins: true, address, prepared };
}

/** Adds a standalone controller's keys to a NameServer. They take effect only with enableControllerInNamesrv. */
export function namesrvWithControllerKeys(controller: SiteMember, namesrv: SiteMember): SiteMember {
  const { address, storeFolder, prepared, labels, settings } = controller;
  const incoming = Object.entries(settings ?? {}).filter(([key]) => !namesrvKeys.includes(key));
  // Where both files have a key, the controller's value applies.
  const overriding = Object.entries(prepared.config).filter(([key]) => incoming.some(([name]) => name === key));
  const { enableControllerInNamesrv: _, ...keys } = prepared.config;
  namesrv.prepared.reconfigure({
    config: { ...keys, ...namesrv.prepared.config, ...Object.fromEntries(overriding) },
    serves: [
      { role: 'namesrv', listens: listenAddress(namesrv.address) },
      { role: 'controller', listens: listenAddress(address) },
    ],
  });
  const host = { ...namesrv, controllerAddress: address, storeFolder };
  if (settings === undefined) return host;
  return {
    ...host,
    incomingControllerSettings: Object.fromEntries(
      incoming.filter(([key, value]) => namesrv.settings?.[key] !== value),
    ),
    labels: { ...namesrv.labels, controllerAddress: labels.address ?? address },
  };
}
