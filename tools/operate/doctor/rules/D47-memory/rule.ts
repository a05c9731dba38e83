import type { Rule, Diagnostic } from '../../rule.ts';
import type { PlacedLine, Workload } from '../../../../model/deployment/platforms/workload.ts';

/** Variables that override the start script's heap size, highest precedence first. */
const variables = ['JAVA_OPT_EXT', 'HEAP_OPTS', 'BROKER_MEM'];
const units: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

function heapOf(environment: readonly PlacedLine[]) {
  for (const name of variables) {
    const line = environment.findLast(({ key }) => key === name);
    const option = [...(line?.value ?? '').matchAll(/-Xmx(\d+)([kmg]?)/gi)].at(-1);
    if (line !== undefined && option !== undefined) {
      const [text, amount, unit] = option;
      return { line, text, bytes: Number(amount) * (units[unit!.toLowerCase()] ?? 1) };
    }
  }
  return null;
}

function findProblems({ role, environment, pods, docker, path }: Workload): Diagnostic[] {
  const limit = pods?.memory ?? docker?.memory ?? null;
  const heap = heapOf(environment);
  if (role !== 'broker' || limit === null || heap === null || heap.bytes < limit.bytes) return [];
  // By default, Docker allows a container as much swap as memory.
  if (docker !== undefined && heap.bytes === limit.bytes) return [];
  const place = { file: { path: heap.line.path ?? path }, line: heap.line.line };
  const text = `the heap is ${heap.text}, but the ${docker === undefined ? 'pod' : 'container'} has a memory limit of ${limit.text}`;
  return [{ ...place, case: 'heap', text, places: [{ path: limit.path, line: limit.line }] }];
}

export const rule: Rule = {
  title: "A broker's heap fits in the memory of its pod or container",
  cases: {
    heap: {
      severity: 'error',
      harm: 'start',
      finds: "a heap as large as the pod's memory limit, or larger than the container's",
      consequence:
        'A broker allocates its whole heap at start and is killed with exit code 137 (OOMKilled in Kubernetes).',
      remedy:
        'Set the limit to twice the heap, or -Xms and -Xmx to half of the limit. The rest is needed for the memory-mapped commit log.',
      reason: "The broker's start script sets -XX:+AlwaysPreTouch.",
      proof: 'no scenario limits the memory of a broker',
    },
  },
  check: ({ workloads }) => workloads.flatMap(findProblems),
};
