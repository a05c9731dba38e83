import { propertyOf, propertyPattern } from '../message/properties.ts';
import { FilterError, javaError } from './filter-error.ts';
import { type JavaNumber, negated, type FilterValue, valueText } from './values.ts';

/** A compiled operand or condition, which is evaluated against the encoded properties of a message. */
export interface Expression {
  readonly kind: 'constant' | 'property' | 'condition' | 'negation';
  /** Set only for constants. */
  readonly value?: FilterValue;
  readonly depth: number;
  /** Formats the expression as Apache RocketMQ does in error messages. */
  readonly text: () => string;
  /** Throws `FilterError` if a value that is compared with a number cannot be parsed as one. */
  readonly evaluate: (properties: string) => FilterValue;
}

/** Maximum nesting depth. In Apache RocketMQ, the only limit is the size of the thread stack. */
export const depthMax = 500;

export function nestingTooDeepError(): FilterError {
  return new FilterError(`The expression is nested more than ${depthMax} levels deep.`);
}

export function condition(
  operands: readonly Expression[],
  text: () => string,
  evaluate: (properties: string) => FilterValue,
  kind: Expression['kind'] = 'condition',
): Expression {
  const depth = 1 + operands.reduce((deepest, operand) => Math.max(deepest, operand.depth), 0);
  if (depth > depthMax) throw nestingTooDeepError();
  return { kind, depth, text, evaluate };
}

export function constant(value: FilterValue): Expression {
  const text = () => {
    if (typeof value === 'string') return `'${value.replaceAll("'", "''")}'`;
    return value === null || typeof value === 'boolean' ? String(value).toUpperCase() : valueText(value);
  };
  return { kind: 'constant', value, depth: 1, text, evaluate: () => value };
}

export function property(name: string): Expression {
  const pattern = propertyPattern(name);
  return { kind: 'property', depth: 1, text: () => name, evaluate: (text) => propertyOf(text, pattern) ?? null };
}

/** Unary minus. Anything but a number yields null, including properties, which are strings. */
export function negation(operand: Expression): Expression {
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return isNumber(value) ? negated(value) : null;
  };
  return condition([operand], () => `(- ${operand.text()})`, evaluate, 'negation');
}

/** Whether an expression is boolean. The constants TRUE, FALSE and NULL count as conditions. */
export function isCondition({ kind, value }: Expression): boolean {
  return kind === 'condition' || (kind === 'constant' && (value === null || typeof value === 'boolean'));
}

/**
 * Converts an expression to a condition, or throws `FilterError`. A bare property is false if present and unknown
 * otherwise.
 */
export function asCondition(expression: Expression): Expression {
  if (isCondition(expression)) return expression;
  if (expression.kind === 'property') {
    const { text, evaluate } = expression;
    return condition([expression], text, (properties) => (evaluate(properties) === null ? null : false));
  }
  throw new FilterError(
    `org.apache.rocketmq.filter.parser.ParseException: Expression will not result in a boolean value: ${expression.text()}`,
  );
}

/** Logical NOT. `operand` must be a condition. */
export function not(operand: Expression): Expression {
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return value === null ? null : !value;
  };
  return condition([operand], () => `(NOT ${operand.text()})`, evaluate);
}

/** Logical AND or OR in three-valued logic, evaluated left to right with short-circuiting. */
export function logicalJoin(operator: 'AND' | 'OR', conditions: readonly Expression[]): Expression {
  const decisive = operator === 'OR';
  const symbol = decisive ? '||' : '&&';
  const text = () => {
    const [first = '', ...others] = conditions.map((each) => each.text());
    return '('.repeat(others.length) + first + others.map((other) => ` ${symbol} ${other})`).join('');
  };
  const evaluate = (properties: string) => {
    let result: FilterValue = !decisive;
    for (const each of conditions) {
      const value = each.evaluate(properties);
      if (value === decisive) return decisive;
      if (value === null) result = null;
    }
    return result;
  };
  return condition(conditions, text, evaluate);
}

function isNumber(value: FilterValue): value is JavaNumber {
  return value !== null && typeof value === 'object';
}

/** Builds the error that the constructors of Apache RocketMQ's expression classes throw for invalid operands. */
export function invalidOperandError(message: string): FilterError {
  return javaError('RuntimeException', message);
}
