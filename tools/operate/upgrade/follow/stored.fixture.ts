import path from 'node:path';
import type { StepsFile } from '../runbook/steps-file.ts';
import { readRunbook } from './read-runbook.ts';

type Name = 'into-controller-mode' | 'fixed-roles' | 'kubernetes' | 'to-users';

/**
 * Returns a runbook folder written by Switchlab at commit 186b806a, for one NameServer, a master and a slave of 4.9.7.
 */
export const storedFolder = (name: Name): string => path.join(import.meta.dirname, 'stored/186b806a', name);

export const storedRunbook = (name: Name): StepsFile => readRunbook(storedFolder(name), name);
