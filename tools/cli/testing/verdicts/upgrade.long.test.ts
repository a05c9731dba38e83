import { testVerdict } from './check.fixture.ts';
import { upgradeCases } from './upgrade.fixture.ts';

for (const row of upgradeCases) if (row.isSlow) testVerdict(row);
