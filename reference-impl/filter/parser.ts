// or         := and { OR and }
// and        := equality { AND equality }
// equality   := comparison { = comparison | <> comparison | IS [NOT] NULL }
// comparison := unary { (> | >= | < | <=) unary | [NOT] BETWEEN unary AND unary | [NOT] IN ( text { , text } )
//                     | [NOT] (CONTAINS | STARTSWITH | ENDSWITH) text }
// unary      := + unary | - unary | NOT unary | literal | name | ( or )
// Text after a complete `or` is ignored, except that it must start with a valid token.
import type { Release } from '../base/release.ts';
import {
  betweenCondition,
  notEqualsCondition,
  equalsCondition,
  isNullCondition,
  notBetweenCondition,
  inListCondition,
  orderComparison,
  textSearchCondition,
} from './comparisons.ts';
import {
  asCondition,
  constantExpression,
  maxNestingDepth,
  type Expression,
  joinConditions,
  unaryMinus,
  logicalNot,
  propertyExpression,
  nestingTooDeepError,
} from './expression.ts';
import { type Token, Tokenizer } from './tokenizer.ts';
import { UnexpectedTokenError } from './unexpected-token.ts';
import { parseFloatLiteral, parseIntegerLiteral } from './values.ts';

/** One step of a stack machine: pops `operands` expressions and pushes the result of `build`. */
interface Step {
  readonly operands: number;
  readonly build: (operands: Expression[]) => Expression | Expression[];
}

const orders = ['>', '>=', '<', '<='] as const;
const searches = ['CONTAINS', 'STARTSWITH', 'ENDSWITH'] as const;
const words = { TRUE: true, FALSE: false, NULL: null } as const;
const literals = ['TRUE', 'FALSE', 'NULL', '<DECIMAL_LITERAL>', '<FLOATING_POINT_LITERAL>', '<STRING_LITERAL>'];
const operandStarts = [...literals, '<ID>', 'NOT', '(', '-'];

/** Parses a filter expression, ignoring any text after its end. Throws `FilterError`. */
export function parseFilter(text: string, release: Release): Expression {
  const parser = new Parser(text, release);
  try {
    parser.or();
  } catch (thrown) {
    // Run the steps parsed so far, which throws if an operand is invalid. As in Apache RocketMQ, an invalid operand is
    // reported in preference to a later syntax error.
    runBuildSteps(parser.steps);
    throw thrown;
  }
  return asCondition(runBuildSteps(parser.steps)[0]!);
}

function runBuildSteps(steps: readonly Step[]): Expression[] {
  const expressions: Expression[] = [];
  for (const { operands, build } of steps) {
    const result = build(expressions.splice(expressions.length - operands));
    for (const expression of Array.isArray(result) ? result : [result]) expressions.push(expression);
  }
  return expressions;
}

/** A recursive-descent parser that emits the steps for building the expression. */
class Parser {
  readonly steps: Step[] = [];
  readonly #text: string;
  /**
   * The RocketMQ release whose error messages the parser reproduces. Release 4.9 does not list expected tokens that
   * need lookahead, namely `+` and the NULL after IS.
   */
  readonly #release: Release;
  readonly #tokenizer: Tokenizer;
  readonly #searches: readonly (typeof searches)[number][];
  /** Lookahead tokens that have not been consumed yet. */
  readonly #ahead: Token[] = [];
  /** The token kinds that would be valid at the current position, for error messages. */
  readonly #expected: string[] = [];
  #depth = 0;

  constructor(text: string, release: Release) {
    this.#text = text;
    this.#release = release;
    this.#tokenizer = new Tokenizer(text, release);
    this.#searches = release === 'new' ? searches : [];
  }

  or(): void {
    this.#joined('OR', () => this.#joined('AND', () => this.#equality()));
  }

  #joined(operator: 'AND' | 'OR', operand: () => void): void {
    let count = 1;
    for (operand(); this.#accept(operator); count++) {
      operand();
      this.#build(2, (pair) => pair.map(asCondition));
    }
    if (count > 1) this.#build(count, (conditions) => joinConditions(operator, conditions));
  }

  #equality(): void {
    this.#comparison();
    for (;;) {
      if (this.#accept('=')) {
        this.#comparison();
        this.#build(2, ([left, right]) => equalsCondition(left!, right!));
      } else if (this.#accept('<>')) {
        this.#comparison();
        this.#build(2, ([left, right]) => notEqualsCondition(left!, right!));
      } else if (this.#accept('IS')) {
        const isNot = this.#accept('NOT');
        if (!isNot && this.#release === 'old' && this.#peek().kind !== 'NULL') this.#fail();
        this.#take('NULL');
        this.#build(1, ([operand]) => (isNot ? logicalNot(isNullCondition(operand!)) : isNullCondition(operand!)));
      } else return;
    }
  }

  #comparison(): void {
    this.#unary();
    while (this.#order() || this.#negatableComparison());
  }

  #order(): boolean {
    const operator = orders.find((each) => this.#accept(each));
    if (operator === undefined) return false;
    this.#unary();
    this.#build(2, ([left, right]) => orderComparison(left!, operator, right!));
    return true;
  }

  /** Parses the comparisons that may be prefixed with NOT: BETWEEN, IN and the text searches. */
  #negatableComparison(): boolean {
    const isNot = this.#acceptInfixNot();
    const operator = this.#searches.find((each) => this.#accept(each));
    if (operator !== undefined) {
      const searched = this.#quoted();
      this.#build(1, ([operand]) => textSearchCondition(operand!, operator, searched, isNot));
    } else if (this.#accept('BETWEEN')) {
      this.#unary();
      this.#take('AND');
      this.#unary();
      this.#build(3, ([operand, low, high]) => (isNot ? notBetweenCondition : betweenCondition)(operand!, low!, high!));
    } else if (this.#accept('IN')) {
      this.#take('(');
      const texts = [this.#quoted()];
      while (this.#accept(',')) texts.push(this.#quoted());
      this.#take(')');
      this.#build(1, ([operand]) => inListCondition(operand!, texts, isNot));
    } else return false;
    return true;
  }

  /** Consumes a NOT after an operand, where it can only be followed by BETWEEN, IN or a text search. */
  #acceptInfixNot(): boolean {
    if (this.#peek().kind !== 'NOT') {
      this.#expected.push('NOT');
      return false;
    }
    const operators = [...this.#searches, 'BETWEEN', 'IN'];
    if (!operators.includes(this.#peek(1).kind)) {
      this.#expected.push(...operators);
      this.#fail();
    }
    return this.#accept('NOT');
  }

  #unary(): void {
    if (++this.#depth > maxNestingDepth) throw nestingTooDeepError();
    if (this.#peek().kind === '+') this.#plus();
    else if (this.#accept('-')) {
      this.#unary();
      this.#build(1, ([operand]) => unaryMinus(operand!));
    } else if (this.#accept('NOT')) {
      this.#unary();
      this.#build(1, ([operand]) => logicalNot(asCondition(operand!)));
    } else if (this.#accept('(')) {
      this.or();
      this.#take(')');
    } else this.#leaf();
    this.#depth--;
  }

  /**
   * Parses unary plus. Apache RocketMQ looks ahead over the whole operand, so errors inside it are reported at the `+`.
   */
  #plus(): void {
    const plus = this.#peek();
    const steps = this.steps.length;
    try {
      this.#take('+');
      this.#unary();
    } catch (thrown) {
      this.steps.length = steps;
      throw thrown instanceof UnexpectedTokenError ? new UnexpectedTokenError(this.#text, plus, operandStarts) : thrown;
    }
  }

  #leaf(): void {
    const { kind, image } = this.#peek();
    if (!operandStarts.includes(kind)) {
      this.#expected.push(...operandStarts);
      if (this.#release === 'new') this.#expected.push('+');
      this.#fail();
    }
    if (kind === '<STRING_LITERAL>') {
      const text = this.#quoted();
      this.#build(0, () => constantExpression(text));
      return;
    }
    this.#take(kind);
    this.#build(0, () => {
      if (kind === '<ID>') return propertyExpression(image);
      if (kind === '<DECIMAL_LITERAL>') return constantExpression(parseIntegerLiteral(image));
      if (kind === '<FLOATING_POINT_LITERAL>') return constantExpression(parseFloatLiteral(image));
      return constantExpression(words[kind as keyof typeof words]);
    });
  }

  #quoted(): string {
    return this.#take('<STRING_LITERAL>').image.slice(1, -1).replaceAll("''", "'");
  }

  #build(operands: number, build: Step['build']): void {
    this.steps.push({ operands, build });
  }

  #peek(further = 0): Token {
    while (this.#ahead.length <= further) this.#ahead.push(this.#tokenizer.next());
    return this.#ahead[further]!;
  }

  #accept(kind: string): boolean {
    if (this.#peek().kind !== kind) {
      this.#expected.push(kind);
      return false;
    }
    this.#ahead.shift();
    this.#expected.length = 0;
    return true;
  }

  #take(kind: string): Token {
    const token = this.#peek();
    if (!this.#accept(kind)) this.#fail();
    return token;
  }

  #fail(): never {
    throw new UnexpectedTokenError(this.#text, this.#peek(), this.#expected);
  }
}
