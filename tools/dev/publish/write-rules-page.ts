import { writeFileSync } from 'node:fs';
import { rulesPage, rulesPageFile } from './rules-page.ts';

// Run this script after changing a doctor rule.
writeFileSync(rulesPageFile, rulesPage());
