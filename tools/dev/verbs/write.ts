import { writeFileSync } from 'node:fs';
import { verbsPage, verbsPageFile } from './verbs-page.ts';

// Run this script after changing a verb, a condition or a rule about order.
writeFileSync(verbsPageFile, verbsPage());
