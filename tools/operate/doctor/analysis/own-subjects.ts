import type { Role } from '../../../model/deployment/role.ts';

/** Keys that a dedicated rule checks in every release, and that the unknown-key rule (D6) therefore skips. */
const subjects: readonly { readonly keys: RegExp; readonly roles: readonly Role[] }[] = [
  // Checked by rule D29.
  { keys: /^controller(Listen|Server)?Port$/, roles: ['controller', 'namesrv'] },
  // Checked by rule D62.
  { keys: /^(authentication|authorization)Enabled$/, roles: ['broker'] },
  { keys: /^enableACL$/, roles: ['proxy'] },
  // Checked by rule D64.
  { keys: /^tls\./, roles: ['broker', 'namesrv', 'controller'] },
  // Checked by rule D65.
  { keys: /^mapedFileSize(CommitLog|ConsumeQueue)$/, roles: ['broker'] },
];

export function hasDedicatedRule(role: Role, key: string): boolean {
  return subjects.some(({ keys, roles }) => roles.includes(role) && keys.test(key));
}
