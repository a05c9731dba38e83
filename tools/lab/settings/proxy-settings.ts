import { everyKeyOf } from '../../../reference-impl/config/keys-at.ts';
import { settings } from '../../base/input/settings-file.ts';

/** Keys that need the user's accounts, certificates or collectors, and the ports, which the lab assigns. */
const unsuitable = /acl|auth|tls|metric|trace|Port$|useDomain/i;

/**
 * Whether the lab's Proxy takes this key. Text values are left out, because they can be addresses, paths or secrets.
 */
export function isProxySetting(key: string): boolean {
  const keys = everyKeyOf('proxy');
  return Object.hasOwn(keys, key) && keys[key]!.kind !== 'string' && !unsuitable.test(key);
}

export const proxySettings = settings.superRefine((given, context) => {
  const message =
    'is not a setting that the lab passes to the Proxy. It takes numbers and switches, except ports, TLS, metrics and access control.';
  for (const key of Object.keys(given))
    if (!isProxySetting(key)) context.addIssue({ code: 'custom', path: [key], message });
});
