import { commandLines } from '../commands.fixture.ts';
import { testLiveCells } from '../live.fixture.ts';

const ordinaryOnly = 'the program of this test sends only single, ordinary messages';

testLiveCells('--program', commandLines.program, {
  'messages are reordered': ordinaryOnly,
  'a timer never fires': ordinaryOnly,
  'a timer fires early': ordinaryOnly,
  'a committed transaction never arrives': ordinaryOnly,
  'a POP message never arrives': ordinaryOnly,
  'queues diverge': 'the comparison of the replicas finds no difference',
});
