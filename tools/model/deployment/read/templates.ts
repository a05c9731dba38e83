import { valid } from 'semver';
import { ConfFile } from '../conf-file.ts';
import type { UncheckedInput } from '../platforms/workload.ts';
import { hasTemplateExpression } from '../text/known-parts.ts';
import { isPlaceholder } from '../text/placeholder.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { isTemplateName } from './find-files.ts';
import type { InputFiles } from './input-files.ts';
import { defaultVersion } from './named-file.ts';
import { inferRole } from './roles.ts';

/** The start of a condition, a loop or an inclusion in Jinja, Terraform, ERB, Go, Mustache, FreeMarker and Velocity. */
const statement = /\{%|%\{|<%(?!=)|\{\{-? *(?:[#^>]|(?:if|range|with|include|template)\b)|<#|#(?:if|foreach|parse) *\(/;

/**
 * Reads the configuration templates that could not be filled in. They do not describe any particular server, but their
 * literal text can still be checked.
 */
export function unfilledTemplates(
  leftOut: readonly UncheckedInput[],
  input: InputFiles,
  versions: readonly string[],
): ConfFile[] {
  const given = versions.find((version) => valid(version) !== null);
  return [...new Set(leftOut.map(({ path }) => path))].filter(isTemplateName).flatMap((path) => {
    const text = input.text(path) ?? '';
    const settings = input.settings(path) ?? [];
    const inTags = linesInTags(text);
    const pairs = settings
      .filter(({ key, line }) => /^\w+$/.test(key) && !hasTemplateExpression(key) && !inTags.has(line))
      .map(({ key, value, line }) => ({
        key,
        value,
        line,
        // An empty value counts as unresolved too, because a template statement on the next line may supply its text.
        isUnresolved: value === '' || hasTemplateExpression(value) || mayBeMarker(key, value),
      }));
    const role = inferRole(
      path,
      pairs.map(({ key }) => key),
    );
    if (role === null || pairs.length > inputLimits.settings) return [];
    const release = { version: given ?? defaultVersion, versionGiven: given !== undefined };
    const hasFixedKeys = pairs.length === settings.length && !statement.test(text);
    return [new ConfFile({ path, role, host: null, pairs, hasFixedKeys, ...release })];
  });
}

/** The numbers of the lines that begin inside a comment or a statement of the template engine. */
function linesInTags(text: string): Set<number> {
  const inside = new Set<number>();
  let isOpen = false;
  for (const [i, line] of text.split(/\r\n?|\n/).entries()) {
    if (isOpen) inside.add(i + 1);
    const last = line.match(/\{[{%#]|<%|[}%#]\}|%>/g)?.at(-1);
    if (last !== undefined) isOpen = /^[{<]/.test(last);
  }
  return inside;
}

/**
 * Whether the value may be a placeholder that `sed` or a similar tool replaces, as in `brokerId=BROKER_ID`. Broker
 * roles and flush types do not count, because they are always in capitals.
 */
function mayBeMarker(key: string, value: string): boolean {
  return isPlaceholder(key, value) || (/[A-Z]{2}/.test(value) && !/^(A?SYNC|(SLAVE|MASTER)\b)/.test(value));
}
