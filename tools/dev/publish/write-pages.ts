import { currentScenarioHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { writePages } from './pages.ts';

// Run this script after changing a scenario, a known issue, a patch, a procedure, the requirements or a record in
// `matrix`.
writePages(await currentScenarioHashes());
