import { keysOfAllReleases } from '../../../reference-impl/config/keys-at.ts';
import { settingsSchema } from '../../base/input/settings-file.ts';

/**
 * Matches the Proxy keys that the lab does not pass on: those that need the user's accounts, certificates or
 * collectors, and the ports, which the lab assigns.
 */
const unsuitable = /acl|auth|tls|metric|trace|Port$|useDomain/i;

/**
 * Whether the lab passes this key to its Proxy. Keys with text values are left out, because they can be addresses,
 * paths or secrets.
 */
export function isProxySetting(key: string): boolean {
  const keys = keysOfAllReleases('proxy');
  return Object.hasOwn(keys, key) && keys[key]!.kind !== 'string' && !unsuitable.test(key);
}

export const proxySettingsSchema = settingsSchema.superRefine((given, context) => {
  const message =
    'is not a setting that the lab passes to the Proxy. It takes numbers and switches, except ports, TLS, metrics and access control.';
  for (const key of Object.keys(given))
    if (!isProxySetting(key)) context.addIssue({ code: 'custom', path: [key], message });
});
