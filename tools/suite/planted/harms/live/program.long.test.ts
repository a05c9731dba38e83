import { commandLines } from '../commands.fixture.ts';
import { testLiveCells } from '../live.fixture.ts';

testLiveCells('--program', commandLines.program, 3);
