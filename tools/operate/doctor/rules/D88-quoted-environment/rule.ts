import { clientContainersIn, diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';

/** Reports `- NAME="value"`, where the quotes are inside the YAML string and so become part of the value. */
function quoted({ name, path, environment }: Pick<Workload, 'name' | 'path' | 'environment'>): Diagnostic[] {
  const lines = environment.filter(
    ({ key, value }) => /^(["']).*\1$/.test(value) && /^(JAVA_OPT|NAMESRV_ADDR)/.test(key),
  );
  return lines.map(({ key, value, line, path: linePath = path }) =>
    diagnosticAtPlace(
      'quotes',
      { path: linePath, line },
      `${key} of ${name} is ${value}, including the quotes`,
      `Write the entry without quotes: - ${key}=${value.slice(1, -1)}`,
    ),
  );
}

export const rule: Rule = {
  title: "A container's environment variables have no quotes in their values",
  cases: {
    quotes: {
      severity: 'error',
      harm: 'start',
      finds: 'quotes after the = of a variable in the environment list of a Compose file',
      consequence:
        'Docker Compose passes the quotes on as part of the value, which makes the value invalid. For Java options, the error is "Could not find or load main class".',
      remedy: 'Remove the quotes, or put them around the whole entry.',
      reason: 'A list entry is a single string, and YAML removes quotes only if they surround the whole entry.',
      proof: 'no scenario runs containers',
    },
  },
  check: (deployment) => [
    ...deployment.workloads.filter(({ kind }) => kind === 'compose').flatMap(quoted),
    // Among client containers, check only the known tools, because other applications may strip the quotes themselves.
    ...clientContainersIn(deployment)
      .filter(({ isTool }) => isTool)
      .flatMap(quoted),
  ],
};
