// The oxlint rule `switchlab/verb-names`. It forbids testing the name of a plan's verb, because such code misses every
// verb that is added later.

interface Node {
  readonly type: string;
  readonly name?: string;
  readonly computed?: boolean;
  readonly operator?: string;
  readonly expression?: Node;
  readonly object?: Node;
  readonly property?: Node;
  readonly left?: Node;
  readonly right?: Node;
  readonly callee?: Node;
  readonly arguments?: readonly Node[];
  readonly discriminant?: Node;
}

interface Context {
  report(problem: { node: Node; message: string }): void;
}

const message = 'Ask for the effects of a step, not for the name of its verb: see tools/lab/upgrade/effects.ts.';
const searches = new Set(['has', 'includes', 'indexOf', 'test', 'get']);
/**
 * The objects that may be indexed by a verb: tables that have a row for every verb, and a step of a plan file, whose
 * key is its verb.
 */
const completeTables = new Set(['verbs', 'verbArgumentSchemas', 'step']);

function isVerb(node: Node | undefined): boolean {
  if (node?.type === 'MemberExpression') return !node.computed && isVerb(node.property);
  if (node?.expression !== undefined) return isVerb(node.expression);
  return node?.type === 'Identifier' && node.name === 'verb';
}

function create(context: Context): Record<string, (node: Node) => void> {
  const refuseIf = (isWrong: (node: Node) => boolean) => (node: Node) => {
    if (isWrong(node)) context.report({ node, message });
  };
  return {
    BinaryExpression: refuseIf(
      ({ operator = '', left, right }) =>
        /^([=!]==?|in)$/.test(operator) &&
        [left, right].some(isVerb) &&
        ![left, right].some((side) => side?.name === 'undefined'),
    ),
    SwitchStatement: refuseIf(({ discriminant }) => isVerb(discriminant)),
    CallExpression: refuseIf((call) => searches.has(call.callee?.property?.name ?? '') && isVerb(call.arguments?.[0])),
    MemberExpression: refuseIf(
      ({ computed, object, property }) =>
        computed === true && isVerb(property) && !completeTables.has(object?.name ?? ''),
    ),
  };
}

export const verbNamesRule = { create };
