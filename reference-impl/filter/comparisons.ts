import {
  condition,
  constant,
  type Expression,
  isCondition,
  logicalJoin,
  not,
  invalidOperandError,
} from './expression.ts';
import { compare, compareAsNumbers, type FilterValue, valueText } from './values.ts';

export function equal(left: Expression, right: Expression): Expression {
  for (const operand of [left, right]) {
    if (operand.kind === 'constant' && operand.value === null)
      throw invalidOperandError(`'${operand.text()}' cannot be compared.`);
  }
  if (left.kind === 'constant' && right.kind === 'constant' && isCondition(left) && !isCondition(right)) {
    throw invalidOperandError(`'${left.text()}' cannot be compared with '${right.text()}'`);
  }
  return sameValue(left, right);
}

/** `IS NULL`, which never evaluates to unknown. An expression cannot write it as `= NULL`. */
export function isNull(operand: Expression): Expression {
  return sameValue(operand, constant(null));
}

/**
 * Equality as in Apache RocketMQ: true if both operands are null, unknown if only the left is, false if only the right
 * is.
 */
function sameValue(left: Expression, right: Expression): Expression {
  const evaluate = (properties: string) => {
    const leftValue = left.evaluate(properties);
    const rightValue = right.evaluate(properties);
    if (leftValue === rightValue) return true;
    if (leftValue === null) return null;
    return rightValue !== null && compare(leftValue, rightValue) === 0;
  };
  return condition([left, right], () => `(${left.text()} == ${right.text()})`, evaluate);
}

const holds = {
  '>': (order: number) => order > 0,
  '>=': (order: number) => order >= 0,
  '<': (order: number) => order < 0,
  '<=': (order: number) => order <= 0,
} as const;

export type OrderOperator = keyof typeof holds;

export function orderComparison(left: Expression, operator: OrderOperator, right: Expression): Expression {
  for (const operand of [left, right]) {
    const isNumber = typeof operand.value === 'object' && operand.value !== null;
    const isRefused = operand.kind === 'constant' ? !isNumber : operand.kind === 'condition';
    if (isRefused) throw invalidOperandError(`Value '${operand.text()}' cannot be compared.`);
  }
  const decide = holds[operator];
  const evaluate = (properties: string) => {
    const leftValue = left.evaluate(properties);
    if (leftValue === null) return null;
    const rightValue = right.evaluate(properties);
    if (rightValue === null) return null;
    const areTexts = typeof leftValue === 'string' && typeof rightValue === 'string';
    return decide(areTexts ? compareAsNumbers(leftValue, rightValue) : compare(leftValue, rightValue));
  };
  return condition([left, right], () => `(${left.text()} ${operator} ${right.text()})`, evaluate);
}

/** `BETWEEN`. Constant bounds in the wrong order are rejected at compile time. */
export function between(operand: Expression, low: Expression, high: Expression): Expression {
  if (low.kind === 'constant' && high.kind === 'constant') checkBounds(low.value!, high.value!);
  return logicalJoin('AND', [orderComparison(operand, '>=', low), orderComparison(operand, '<=', high)]);
}

export function notBetween(operand: Expression, low: Expression, high: Expression): Expression {
  return logicalJoin('OR', [orderComparison(operand, '<', low), orderComparison(operand, '>', high)]);
}

function checkBounds(low: FilterValue, high: FilterValue): void {
  if (low === null || high === null) throw invalidOperandError('Illegal values of between, values can not be null!');
  if (compare(high, low) >= 0) return;
  const bounds = `left value(${valueText(low)}) must less than or equal to right value(${valueText(high)})`;
  throw invalidOperandError(`Illegal values of between, ${bounds}`);
}

/** `IN` and `NOT IN`. Both evaluate to unknown if the property is missing. */
export function inList(operand: Expression, texts: readonly string[], isNot: boolean): Expression {
  if (operand.kind !== 'property')
    throw invalidOperandError(`Expected a property for In expression, got: ${operand.text()}`);
  const known = new Set<FilterValue>(texts);
  const evaluate = (properties: string) => {
    const value = operand.evaluate(properties);
    return value === null ? null : known.has(value) !== isNot;
  };
  const text = () => `${operand.text()} ${isNot ? 'NOT IN' : 'IN'} ( ${texts.join(', ')} )`;
  return condition([operand], text, evaluate);
}

const finds = {
  CONTAINS: (text: string, searched: string) => text.includes(searched),
  STARTSWITH: (text: string, searched: string) => text.startsWith(searched),
  ENDSWITH: (text: string, searched: string) => text.endsWith(searched),
} as const;

export type SearchOperator = keyof typeof finds;

/**
 * `CONTAINS`, `STARTSWITH` and `ENDSWITH`. A missing property or an empty search string yields false, even with `NOT`.
 */
export function textSearch(
  operand: Expression,
  operator: SearchOperator,
  searched: string,
  isNot: boolean,
): Expression {
  const found = finds[operator];
  const evaluate = (properties: string) => {
    if (searched === '') return false;
    const value = operand.evaluate(properties);
    return typeof value === 'string' && found(value, searched) !== isNot;
  };
  return condition([operand], () => `(${isNot ? 'NOT ' : ''}${operator} ${operand.text()})`, evaluate);
}

/** `<>`, the negation of `=`. An unknown result stays unknown. */
export function notEqual(left: Expression, right: Expression): Expression {
  return not(equal(left, right));
}
