import { testVerdict } from './check.fixture.ts';
import { otherCases } from './other.fixture.ts';

for (const row of otherCases) if (row.isSlow) testVerdict(row);
