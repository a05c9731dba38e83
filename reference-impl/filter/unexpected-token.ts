import { escapeJavaString, FilterError } from './filter-error.ts';
import { eofTokenKind, lineAndColumnOf, type Token, tokenKinds } from './tokenizer.ts';

/** A syntax error, with the message format of Apache RocketMQ's parser. */
export class UnexpectedTokenError extends FilterError {
  constructor(text: string, token: Token, expected: readonly string[]) {
    const { kind, image, at } = token;
    const encountered = kind === eofTokenKind ? kind : ` ${quoted(kind)} "${escapeJavaString(image)} "`;
    const { line, column } = lineAndColumnOf(text, at);
    const kinds = tokenKinds.filter((known) => expected.includes(known));
    const list = kinds.map((known) => `${quoted(known)} ...\n    `).join('');
    const lead = kinds.length === 1 ? 'Was expecting:' : 'Was expecting one of:';
    const place = `at line ${line}, column ${column}.`;
    super(
      `org.apache.rocketmq.filter.parser.ParseException: Encountered "${encountered}" ${place}\n${lead}\n    ${list}`,
    );
  }
}

/** Quotes keywords and operators, but not token classes such as `<ID>`. */
function quoted(kind: string): string {
  return kind.length > 2 && kind.startsWith('<') ? kind : `"${kind}"`;
}
