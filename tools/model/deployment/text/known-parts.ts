/**
 * Matches the expressions that a shell or a template engine replaces. An expression that can be nested extends to the
 * last closing delimiter, or to the end of the text.
 */
const expression = new RegExp(
  [
    /\$\{[^{}]*\}|\$\([^()]*\)/,
    /\$\{(?:.*\}|.*)|\$\((?:.*\)|.*)|`(?:.*`|.*)/,
    /\$(?:\w+|[@*#])/,
    /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)|\{#.*?(?:#\}|$)|<%.*?(?:%>|$)/,
    /%\{.*?(?:\}|$)|#?\{[\w.]+\}|%\(\w+\)[sd]/,
    /__\w{1,64}__|@\w+@|<[\w-]+>/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

export const hasTemplateExpression = (text: string): boolean => expression.test(text);

/**
 * Returns the pieces of literal text around the expressions in an unresolved value. If the value has no expression, the
 * list is empty, because any part of it may be replaced.
 */
export function literalPartsOf(value: string): string[] {
  return hasTemplateExpression(value) ? value.split(expression) : [];
}
