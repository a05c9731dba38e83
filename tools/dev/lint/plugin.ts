// The oxlint rule `switchlab/layers`. It resolves each relative import, which patterns over import strings cannot do.
import path from 'node:path';
import { componentOf, allowedImports, judgeAllowedImports } from './layers.ts';
import { oneAssignmentRule, meaningfulNamesRule } from './plain-code.ts';
import { verbNamesRule } from './verb-names.ts';

interface ImportNode {
  readonly source?: { readonly value?: unknown } | null;
  readonly importKind?: string;
  readonly specifiers?: readonly Specifier[];
}

interface Specifier {
  readonly importKind?: string;
  /** Absent for a default import. */
  readonly imported?: { readonly name: string };
  readonly local: { readonly name: string };
}

interface Context {
  readonly cwd: string;
  readonly filename: string;
  report(problem: { node: ImportNode; message: string }): void;
}

function create(context: Context): Record<string, (node: ImportNode) => void> {
  const file = path.relative(context.cwd, context.filename);
  const importer = componentOf(file);
  const check = (node: ImportNode): void => {
    const source = node.source?.value;
    if (typeof source !== 'string') return;
    const imported = source.startsWith('.') ? componentOf(path.join(path.dirname(file), source)) : null;
    if (imported === importer) return;
    if (importer === 'tools/lab/judge' && !isPure(node))
      return context.report({
        node,
        message: 'The judge may import only types and judgeAllowedImports: see tools/dev/lint/layers.ts.',
      });
    if (imported === null || allowedImports[importer]?.includes(imported)) return;
    context.report({ node, message: `${importer} may not import ${imported}: see tools/dev/lint/layers.ts.` });
  };
  return {
    ImportDeclaration: check,
    ImportExpression: check,
    ExportNamedDeclaration: check,
    ExportAllDeclaration: check,
  };
}

function isPure({ importKind, specifiers = [] }: ImportNode): boolean {
  const isListed = specifiers.every(
    ({ importKind: kind, imported, local }) => kind === 'type' || judgeAllowedImports.has((imported ?? local).name),
  );
  return importKind === 'type' || (specifiers.length > 0 && isListed);
}

export default {
  meta: { name: 'switchlab' },
  rules: {
    layers: { create },
    'one-assignment': oneAssignmentRule,
    'telling-names': meaningfulNamesRule,
    'verb-names': verbNamesRule,
  },
};
