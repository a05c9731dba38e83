import { describePatchTests } from './patch-tests.fixture.ts';

await describePatchTests('test');
