// Detects sentences with opposite meanings. They differ in only a word or two, so the most similar step is often the
// worst one to suggest.

const negation =
  /^(no|not|never|none|nobody|nothing|neither|cannot|\w+n['’]t|(is|are|does|do|ca|wo)nt|without|outside|out|leaves?|left|lacks?)$/;

/** Pairs of opposite words. Each side of a pair is a pattern that matches the beginning of a word. */
const antonyms = [
  ['online|up$', 'offline|down$'],
  ['alive|run', 'dead'],
  ['master|lead', 'slave|follow|learner'],
  ['old|earlier|former', 'new|later'],
  ['before', 'after'],
  ['accept|acknowledged|succe|allow|work', 'refus|reject|fail|forbid|den[iy]|stop'],
  ['start|restart|resum|continu|back|recover|surviv', 'stop|kill|paus|terminat|los[et]'],
  ['ke(ep|pt)|stored|found|delivered|surviv', 'los[et]|drop|delet|missing'],
  ['restor|heal|(re)?connect', 'cut|disconnect'],
  ['same|equal|stay', 'differ|chang|other|another|higher'],
  ['larger|longer|higher|more', 'smaller|shorter|lower|fewer|less'],
  ['enabl|creat|add', 'disabl|delet|remov'],
  ['upgrad', 'downgrad'],
  ['fast', 'slow'],
  ['true', 'false'],
].map((pair) => pair.map((side) => new RegExp(`^(${side})`)) as [RegExp, RegExp]);

/** Whether one sentence negates the other, or replaces a word by its antonym. */
export function areOpposite(first: string, second: string): boolean {
  const a = wordsOf(first);
  const b = wordsOf(second);
  const surplus = (pattern: RegExp) =>
    a.filter((word) => pattern.test(word)).length - b.filter((word) => pattern.test(word)).length;
  const undoes = (words: string[], others: string[]) =>
    words.some((word) => word.startsWith('un') && !others.includes(word) && others.includes(word.slice(2)));
  return (
    surplus(negation) !== 0 || antonyms.some(([x, y]) => surplus(x) * surplus(y) < 0) || undoes(a, b) || undoes(b, a)
  );
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[\w'’]+/g) ?? [];
}
