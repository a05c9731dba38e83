import { writePages } from './pages.ts';

// Run this script after changing a known issue.
writePages();
