import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { keysOfRole } from '../../../../model/deployment/conf-file.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';

/** Reports an embedded configuration whose lines YAML has folded into one. */
function joined({ facts, role }: ConfFile): Diagnostic[] {
  const { pairs, path, within, begins } = facts;
  const inlinePairs = pairs.filter((pair) => pair.path === undefined);
  if (!within || inlinePairs.length > 2) return [];
  const first = inlinePairs.find(({ value }) => {
    const others = [...value.matchAll(/\s([A-Za-z]\w*)\s*=/g)].filter(([, key]) =>
      Object.hasOwn(keysOfRole[role], key!),
    );
    return others.length > 1;
  });
  if (first === undefined) return [];
  const text = `${within} is a single line, so RocketMQ reads only ${first.key}`;
  return [{ case: 'joined', file: { path }, line: begins ?? first.line, text }];
}

/** Reports variables in a ConfigMap entry that the process reads without expansion. */
function variables({ facts }: ConfFile): Diagnostic[] {
  const { pairs, path, within, workload } = facts;
  if (workload?.kind !== 'kubernetes' || !within) return [];
  return pairs.flatMap(({ key, value, line, path: other, isUnresolved }) => {
    const name = /\$(?:\((\w+)\)|\{(\w+)\}|([A-Z_]{2,}))/.exec(value)?.slice(1).find(Boolean);
    if (name === undefined || other !== undefined || isUnresolved) return [];
    const isAddress = /^brokerIP[12]$/.test(key) && /POD_?IP/i.test(name);
    const remedy = 'Remove the line: without it a broker announces the address of its pod.';
    const text = `${settingText(key, value.trim())}: this variable is never expanded`;
    return [{ case: 'variable', file: { path }, line, text, ...(isAddress && { remedy }) }];
  });
}

export const rule: Rule = {
  title: 'A configuration in a ConfigMap reaches RocketMQ as intended',
  cases: {
    joined: {
      severity: 'error',
      harm: 'misled',
      finds: 'a configuration in a ConfigMap whose lines are joined into one',
      consequence:
        'YAML folds the text after > into one line. RocketMQ reads one key from it, and uses defaults for all others.',
      remedy:
        'Check where the process stores its data now: with the defaults, that is the home folder, and the broker uses its host name. Then replace > with |.',
      link: 'https://yaml.org/spec/1.2.2/#813-folded-style',
      proof: 'ConfigMaps exist only in Kubernetes',
      leadsTo: ['D6', 'D72'],
    },
    variable: {
      severity: 'error',
      finds: 'a variable in a configuration that the process reads from a ConfigMap',
      consequence:
        'Kubernetes expands variables in command, args and env, but not in ConfigMaps. RocketMQ uses the text literally.',
      remedy:
        "Write the literal value, or generate the file in the container's command: envsubst < /conf/broker.conf > /tmp/broker.conf, then pass -c /tmp/broker.conf.",
      link: 'https://kubernetes.io/docs/concepts/configuration/configmap/',
      proof: 'ConfigMaps exist only in Kubernetes',
      leadsTo: ['D6/variable', 'D6/value', 'D23/port', 'D12/ha-unset'],
    },
  },
  check: ({ files }) => files.flatMap((file) => [...joined(file), ...variables(file)]),
};
