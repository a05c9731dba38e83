import type { Rule, Diagnostic } from '../../rule.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';
import { heapSizeIn } from '../../../../model/deployment/platforms/jvm-options.ts';

function findProblems({ role, environment, pods, docker, path }: Workload): Diagnostic[] {
  const limit = pods?.memory ?? docker?.memory ?? null;
  if (role !== 'broker' || limit === null) return [];
  // By default, Docker allows a container as much swap as memory, so there a heap that only equals the limit still
  // fits.
  const exceeds = (bytes: number) => (docker === undefined ? bytes >= limit.bytes : bytes > limit.bytes);
  const initial = heapSizeIn(environment, 'initial');
  const maximum = heapSizeIn(environment, 'maximum');
  const isAtStart = initial !== null && exceeds(initial.bytes);
  const heap = maximum ?? initial;
  if (heap === null || !exceeds(heap.bytes)) return [];
  const place = { file: { path: heap.variable.path ?? path }, line: heap.variable.line };
  const text = `the heap ${isAtStart ? 'is' : 'can grow to'} ${heap.text}, but the ${docker === undefined ? 'pod' : 'container'} has a memory limit of ${limit.text}`;
  return [{ ...place, case: isAtStart ? 'heap' : 'growth', text, places: [{ path: limit.path, line: limit.line }] }];
}

const remedy =
  'Set the limit to twice the heap, or -Xms and -Xmx to half of the limit. The rest is needed for the memory-mapped commit log.';
const proof = 'no scenario limits the memory of a broker';

export const rule: Rule = {
  title: "A broker's heap fits in the memory of its pod or container",
  cases: {
    heap: {
      severity: 'error',
      harm: 'start',
      finds: "an initial heap as large as the pod's memory limit, or larger than the container's",
      consequence:
        'A broker allocates its initial heap at start and is killed with exit code 137 (OOMKilled in Kubernetes).',
      remedy,
      reason: "The broker's start script sets -XX:+AlwaysPreTouch.",
      proof,
    },
    growth: {
      severity: 'warning',
      finds: 'a heap that can grow to the memory limit',
      consequence: 'Once its heap has grown, the broker is killed with exit code 137 (OOMKilled in Kubernetes).',
      remedy,
      reason: 'The heap starts at -Xms, and grows up to -Xmx.',
      proof,
    },
  },
  check: ({ workloads }) => workloads.flatMap(findProblems),
};
