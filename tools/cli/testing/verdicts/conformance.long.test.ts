import { testVerdict } from './check.fixture.ts';
import { conformanceCases } from './conformance.fixture.ts';

for (const row of conformanceCases) if (row.isSlow) testVerdict(row);
