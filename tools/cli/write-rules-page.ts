import { writeFileSync } from 'node:fs';
import { rulesPage, rulesPageFile } from './rules-page.ts';

// Run it after changing a rule of the doctor.
writeFileSync(rulesPageFile, rulesPage());
