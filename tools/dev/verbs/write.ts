import { writeFileSync } from 'node:fs';
import { verbsPage, verbsPageFile } from './verbs-page.ts';

// Run this script after changing a verb or a condition of upgrade plans, or a rule about the order of their steps.
writeFileSync(verbsPageFile, verbsPage());
