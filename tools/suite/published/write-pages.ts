import { writePages } from './pages.ts';

// Run this script after changing a known issue, a procedure, the requirements or `matrix/results`.
writePages();
