import {
  compoundExpression,
  constantExpression,
  type Expression,
  isCondition,
  joinConditions,
  logicalNot,
  invalidOperandError,
} from './expression.ts';
import { compareFilterValues, compareAsNumbers, type FilterValue, formatFilterValue } from './values.ts';

export function equalsCondition(left: Expression, right: Expression): Expression {
  for (const operand of [left, right]) {
    if (operand.kind === 'constant' && operand.value === null)
      throw invalidOperandError(`'${operand.text()}' cannot be compared.`);
  }
  if (left.kind === 'constant' && right.kind === 'constant' && isCondition(left) && !isCondition(right)) {
    throw invalidOperandError(`'${left.text()}' cannot be compared with '${right.text()}'`);
  }
  return sameValue(left, right);
}

/**
 * Builds an `IS NULL` condition, which never evaluates to unknown. A filter cannot express the same test as `= NULL`.
 */
export function isNullCondition(operand: Expression): Expression {
  return sameValue(operand, constantExpression(null));
}

/**
 * Builds an equality condition with Apache RocketMQ's handling of null. The result is true if both operands are null,
 * unknown if only the left operand is null, and false if only the right operand is null.
 */
function sameValue(left: Expression, right: Expression): Expression {
  const evaluate = (properties: string) => {
    const leftValue = left.evaluate(properties);
    const rightValue = right.evaluate(properties);
    if (leftValue === rightValue) return true;
    if (leftValue === null) return null;
    return rightValue !== null && compareFilterValues(leftValue, rightValue) === 0;
  };
  return compoundExpression([left, right], () => `(${left.text()} == ${right.text()})`, evaluate);
}

const orderTests = {
  '>': (order: number) => order > 0,
  '>=': (order: number) => order >= 0,
  '<': (order: number) => order < 0,
  '<=': (order: number) => order <= 0,
} as const;

export type OrderOperator = keyof typeof orderTests;

export function orderComparison(left: Expression, operator: OrderOperator, right: Expression): Expression {
  for (const operand of [left, right]) {
    const isNumber = typeof operand.value === 'object' && operand.value !== null;
    const isRefused = operand.kind === 'constant' ? !isNumber : operand.kind === 'condition';
    if (isRefused) throw invalidOperandError(`Value '${operand.text()}' cannot be compared.`);
  }
  const decide = orderTests[operator];
  const evaluate = (properties: string) => {
    const leftValue = left.evaluate(properties);
    if (leftValue === null) return null;
    const rightValue = right.evaluate(properties);
    if (rightValue === null) return null;
    const areTexts = typeof leftValue === 'string' && typeof rightValue === 'string';
    return decide(areTexts ? compareAsNumbers(leftValue, rightValue) : compareFilterValues(leftValue, rightValue));
  };
  return compoundExpression([left, right], () => `(${left.text()} ${operator} ${right.text()})`, evaluate);
}

/** `BETWEEN`. Constant bounds in the wrong order are rejected at compile time. */
export function betweenCondition(operand: Expression, low: Expression, high: Expression): Expression {
  if (low.kind === 'constant' && high.kind === 'constant') checkBounds(low.value!, high.value!);
  return joinConditions('AND', [orderComparison(operand, '>=', low), orderComparison(operand, '<=', high)]);
}

export function notBetweenCondition(operand: Expression, low: Expression, high: Expression): Expression {
  return joinConditions('OR', [orderComparison(operand, '<', low), orderComparison(operand, '>', high)]);
}

function checkBounds(low: FilterValue, high: FilterValue): void {
  if (low === null || high === null) throw invalidOperandError('Illegal values of between, values can not be null!');
  if (compareFilterValues(high, low) >= 0) return;
  const bounds = `left value(${formatFilterValue(low)}) must less than or equal to right value(${formatFilterValue(high)})`;
  throw invalidOperandError(`Illegal values of between, ${bounds}`);
}

/** `IN` and `NOT IN`. Both evaluate to unknown if the property is missing. */
export function inListCondition(operand: Expression, texts: readonly string[], isNot: boolean): Expression {
  if (operand.kind !== 'property')
    throw invalidOperandError(`Expected a property for In expression, got: ${operand.text()}`);
  const known = new Set<FilterValue>(texts);
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return value === null ? null : known.has(value) !== isNot;
  };
  const text = () => `${operand.text()} ${isNot ? 'NOT IN' : 'IN'} ( ${texts.join(', ')} )`;
  return compoundExpression([operand], text, evaluate);
}

const searchFunctions = {
  CONTAINS: (text: string, searched: string) => text.includes(searched),
  STARTSWITH: (text: string, searched: string) => text.startsWith(searched),
  ENDSWITH: (text: string, searched: string) => text.endsWith(searched),
} as const;

export type SearchOperator = keyof typeof searchFunctions;

/**
 * `CONTAINS`, `STARTSWITH` and `ENDSWITH`. A missing property or an empty search string yields false, even with `NOT`.
 */
export function textSearchCondition(
  operand: Expression,
  operator: SearchOperator,
  searched: string,
  isNot: boolean,
): Expression {
  const found = searchFunctions[operator];
  const evaluate = (properties: string) => {
    if (searched === '') return false;
    const value = operand.evaluate(properties);
    return typeof value === 'string' && found(value, searched) !== isNot;
  };
  return compoundExpression([operand], () => `(${isNot ? 'NOT ' : ''}${operator} ${operand.text()})`, evaluate);
}

/** `<>`, the negation of `=`. An unknown result stays unknown. */
export function notEqualsCondition(left: Expression, right: Expression): Expression {
  return logicalNot(equalsCondition(left, right));
}
