// Reads a process's JVM options from its environment. The last occurrence of an option takes effect.
import { normalizedPath } from '../place-on-machine.ts';
import type { LocatedSetting } from './workload.ts';

type Variable = Pick<LocatedSetting, 'key' | 'value'>;

/**
 * The environment variables whose JVM options come before (`beforeScript`) and after (`afterScript`) the start script's
 * own options, in order. `JAVA_OPTS` is not listed because nothing reads it.
 */
const beforeScript = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', 'JAVA_OPT'];
const afterScript = ['BROKER_MEM', 'HEAP_OPTS', 'JAVA_OPT_EXT', '_JAVA_OPTIONS'];
const allVariables = [...beforeScript, ...afterScript];

const homeOption = /-Duser\.home=(\S+)/g;

/** The value of `-Duser.home`; null if it is not a literal absolute path, and undefined if it is not set. */
export function userHomeIn(environment: readonly Variable[]): string | null | undefined {
  const home = lastOption(environment, allVariables, homeOption)?.match[1];
  if (home === undefined) return undefined;
  return /^\/[^$`%{"']*$/.test(home) ? normalizedPath(home) : null;
}

const heapOptions = {
  initial: /(?:-Xms|-XX:InitialHeapSize=)(\d+)([kmgtKMGT]?)/g,
  maximum: /(?:-Xmx|-XX:MaxHeapSize=)(\d+)([kmgtKMGT]?)/g,
};

/**
 * Returns the initial or maximum heap size that the environment sets, and the variable that sets it; null if the start
 * script decides the size.
 */
export function heapSizeIn(environment: readonly LocatedSetting[], size: keyof typeof heapOptions) {
  const option = lastOption(environment, afterScript, heapOptions[size]);
  if (option === undefined) return null;
  const [text, amount, unit] = option.match;
  return { variable: option.variable, text, bytes: Number(amount) * 1024 ** ' kmgt'.indexOf(unit!.toLowerCase()) };
}

const options = {
  home: [allVariables, homeOption],
  heap: [afterScript, /-Xm[sx]|-XX:(?:Initial|Max)HeapSize=/g],
  tls: [allVariables, /-Dtls\.enable=/g],
} as const;

export type JvmOption = keyof typeof options;

/**
 * Returns the names of everything unknown that may set or override a JVM option: missing files, missing Kubernetes
 * resources and unresolved variables.
 */
export function unknownSourcesOfOption(environment: readonly LocatedSetting[], option: JvmOption): string[] {
  const [names, pattern] = options[option];
  const visible = lastOption(environment, names, pattern);
  const sources = names.slice(visible ? names.indexOf(visible.variable.key) : 0).flatMap((name) => {
    const at = environment.findLastIndex(({ key }) => key === name);
    // A missing file could set `_JAVA_OPTIONS`, but that variable is undocumented, so the possibility is no reason to
    // doubt a known JAVA_OPT_EXT.
    const later = name === '_JAVA_OPTIONS' ? [] : environment.slice(at + 1);
    const missing = later.filter(({ key }) => name.startsWith(key)).flatMap(({ unseenSource }) => unseenSource ?? []);
    const variable = environment[at];
    if (!variable?.isUnresolved) return missing;
    const rest = variable.value.slice(variable === visible?.variable ? visible.match.index : 0);
    // A variable inside an option, as in -Xmx$HEAP, adds no other option.
    return /(^|\s)[$`]/.test(rest) ? missing.concat(`${name} at ${variable.path}:${variable.line}`) : missing;
  });
  return [...new Set(sources)];
}

function lastOption<T extends Variable>(environment: readonly T[], names: readonly string[], pattern: RegExp) {
  return names
    .flatMap((name) => environment.findLast(({ key }) => key === name) ?? [])
    .flatMap((variable) => Array.from(variable.value.matchAll(pattern), (match) => ({ variable, match })))
    .at(-1);
}
