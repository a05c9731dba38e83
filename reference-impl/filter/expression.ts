import { findProperty, propertyPattern } from '../message/properties.ts';
import { FilterError, javaError } from './filter-error.ts';
import { type JavaNumber, negateNumber, type FilterValue, formatFilterValue } from './values.ts';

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
export const maxNestingDepth = 500;

export function nestingTooDeepError(): FilterError {
  return new FilterError(`The expression is nested more than ${maxNestingDepth} levels deep.`);
}

export function compoundExpression(
  operands: readonly Expression[],
  text: () => string,
  evaluate: (properties: string) => FilterValue,
  kind: Expression['kind'] = 'condition',
): Expression {
  const depth = 1 + operands.reduce((deepest, operand) => Math.max(deepest, operand.depth), 0);
  if (depth > maxNestingDepth) throw nestingTooDeepError();
  return { kind, depth, text, evaluate };
}

export function constantExpression(value: FilterValue): Expression {
  const text = () => {
    if (typeof value === 'string') return `'${value.replaceAll("'", "''")}'`;
    return value === null || typeof value === 'boolean' ? String(value).toUpperCase() : formatFilterValue(value);
  };
  return { kind: 'constant', value, depth: 1, text, evaluate: () => value };
}

export function propertyExpression(name: string): Expression {
  const pattern = propertyPattern(name);
  return { kind: 'property', depth: 1, text: () => name, evaluate: (text) => findProperty(text, pattern) ?? null };
}

/**
 * Builds a unary minus expression. It evaluates to null unless the operand is a number. A message property is a string,
 * so it also yields null.
 */
export function unaryMinus(operand: Expression): Expression {
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return isNumber(value) ? negateNumber(value) : null;
  };
  return compoundExpression([operand], () => `(- ${operand.text()})`, evaluate, 'negation');
}

/** Whether an expression is boolean. The constants TRUE, FALSE and NULL count as conditions. */
export function isCondition({ kind, value }: Expression): boolean {
  return kind === 'condition' || (kind === 'constant' && (value === null || typeof value === 'boolean'));
}

/**
 * Converts an expression to a condition, or throws `FilterError`. A property name used as a condition evaluates to
 * false if the message has that property, and to unknown otherwise.
 */
export function asCondition(expression: Expression): Expression {
  if (isCondition(expression)) return expression;
  if (expression.kind === 'property') {
    const { text, evaluate } = expression;
    return compoundExpression([expression], text, (properties) => (evaluate(properties) === null ? null : false));
  }
  throw new FilterError(
    `org.apache.rocketmq.filter.parser.ParseException: Expression will not result in a boolean value: ${expression.text()}`,
  );
}

/** Logical NOT. `operand` must be a condition. */
export function logicalNot(operand: Expression): Expression {
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return value === null ? null : !value;
  };
  return compoundExpression([operand], () => `(NOT ${operand.text()})`, evaluate);
}

/** Logical AND or OR in three-valued logic, evaluated left to right with short-circuiting. */
export function joinConditions(operator: 'AND' | 'OR', conditions: readonly Expression[]): Expression {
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
  return compoundExpression(conditions, text, evaluate);
}

function isNumber(value: FilterValue): value is JavaNumber {
  return value !== null && typeof value === 'object';
}

/** Builds the error that the constructors of Apache RocketMQ's expression classes throw for invalid operands. */
export function invalidOperandError(message: string): FilterError {
  return javaError('RuntimeException', message);
}
