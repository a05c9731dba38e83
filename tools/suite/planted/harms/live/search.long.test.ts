import { searchLine } from '../commands.fixture.ts';
import { testLiveCells } from '../live.fixture.ts';

testLiveCells('search', searchLine('reference', 120));
