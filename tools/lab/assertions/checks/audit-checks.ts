import type { Check } from './check.ts';
import * as checks from './index.ts';

export const auditChecks: readonly Check[] = Object.values(checks);
