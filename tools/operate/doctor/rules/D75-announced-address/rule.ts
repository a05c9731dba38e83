import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { damageAt } from '../../text/damage.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';

const keys = ['brokerIP1', 'brokerIP2'] as const;

function findProblems(broker: ConfFile): Diagnostic[] {
  return keys.flatMap((key) => {
    const given = broker.given(key);
    if (given === undefined || damageAt(broker, given) !== undefined) return [];
    if (isPlaceholder(key, given.value) && !broker.isUnresolved(key)) return [];
    // Remove the space from a template expression such as `{{ name }}`, because the generated file will not contain it.
    const value = given.value.trim().replaceAll(/\{\{ ([\w.]+) \}\}/g, '{{$1}}');
    const text = settingText(key, value);
    const host = value.replace(/^\w+:\/\//, '').replace(/[/,; ].*$/, '');
    const [, bare, port] = /^([^:]+):(\d+)$/.exec(host) ?? [];
    const fix = { remedy: `Write only the address: ${key} = ${bare ?? host}.` };
    if (host !== value)
      return [
        {
          ...diagnosticAt(
            'host',
            broker,
            key,
            `${text} is not a single address or host name`,
            /:\/\/|[,;]/.exec(value)?.[0],
          ),
          ...fix,
        },
      ];
    if (port === undefined) return [];
    const port10911 = key === 'brokerIP1' ? broker.text('listenPort') : 'port';
    const diagnostic = diagnosticAt(
      'port',
      broker,
      key,
      `${text} includes a port, so the broker announces ${value}:${port10911}`,
      `:${port}`,
    );
    return [{ ...diagnostic, ...fix }];
  });
}

export const rule: Rule = {
  title: 'brokerIP1 and brokerIP2 are an address without a port',
  cases: {
    port: {
      severity: 'error',
      finds: 'brokerIP1 or brokerIP2 with a port',
      consequence: 'The broker starts, and announces the address with both ports, so no client or slave can connect.',
      remedy: 'Write only the address. The port is set by listenPort.',
      reason: 'A broker appends a colon and its port to the address.',
      proof: 'no scenario gives a broker an unreachable address',
    },
    host: {
      severity: 'error',
      finds: 'brokerIP1 or brokerIP2 with http://, a path, or several addresses',
      consequence: 'The broker starts, and announces exactly this text, so no client or slave can connect.',
      remedy: 'Write one address or host name.',
      reason: 'A broker appends a colon and its port to the text.',
      proof: 'no scenario gives a broker an unreachable address',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
