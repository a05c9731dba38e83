import { testVerdict } from './check.fixture.ts';
import { conformanceCases } from './conformance.fixture.ts';
import { otherCases } from './other.fixture.ts';
import { upgradeCases } from './upgrade.fixture.ts';

for (const row of [...conformanceCases, ...upgradeCases, ...otherCases]) if (!row.isSlow) testVerdict(row);
