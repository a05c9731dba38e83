// The oxlint rules `switchlab/one-assignment` and `switchlab/telling-names`, which keep code readable line by line.

interface Node {
  readonly type: string;
  readonly name?: string;
  readonly elements?: readonly (Node | null)[];
  readonly expression?: Node;
  readonly id?: Node;
  readonly init?: Node | null;
  readonly left?: Node;
  readonly right?: Node;
}

interface Scope {
  readonly variables: readonly { readonly name: string; readonly identifiers: readonly Node[] }[];
}

interface Context {
  readonly sourceCode: {
    getText(node: Node): string;
    readonly scopeManager: { readonly scopes: readonly Scope[] };
  };
  report(problem: { node: Node; message: string }): void;
}

type Visitors = Record<string, (node: Node) => void>;

const emptyNames = new Set(['one', 'own']);

/** Returns the expression inside `x as T` or `x!`. */
function unwrapped(node: Node): Node {
  return node.type.startsWith('TS') && node.expression !== undefined ? unwrapped(node.expression) : node;
}

/**
 * Reports assignments such as `[a, b] = [x, y]`, which make the reader pair two lists by position. A swap is allowed,
 * because it has no plainer form.
 */
function refusePairedLists(context: Context): Visitors {
  const sortedTexts = ({ elements = [] }: Node) =>
    elements.map((element) => (element === null ? '' : context.sourceCode.getText(unwrapped(element)))).sort();
  const check = (targets: Node | undefined, source: Node | null | undefined) => {
    if (targets?.type !== 'ArrayPattern' || source == null) return;
    const values = unwrapped(source);
    if (values.type !== 'ArrayExpression' || values.elements!.some((value) => value?.type === 'SpreadElement')) return;
    const isSwap = sortedTexts(targets).join() === sortedTexts(values).join();
    if (!isSwap) context.report({ node: targets, message: 'Assign each value in a statement of its own.' });
  };
  return {
    VariableDeclarator: ({ id, init }) => check(id, init),
    AssignmentExpression: ({ left, right }) => check(left, right),
  };
}

function refuseEmptyNames(context: Context): Visitors {
  return {
    Program() {
      const variables = context.sourceCode.scopeManager.scopes.flatMap((scope) => scope.variables);
      for (const { name, identifiers } of variables)
        if (emptyNames.has(name))
          context.report({ node: identifiers[0]!, message: `"${name}" says nothing. Name what the variable holds.` });
    },
  };
}

export const oneAssignmentRule = { create: refusePairedLists };
export const meaningfulNamesRule = { create: refuseEmptyNames };
