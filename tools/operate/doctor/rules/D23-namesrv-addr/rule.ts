import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { parseEndpoint } from '../../../../model/deployment/host.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import {
  commaSeparatorDiagnostic,
  partitionEntriesByComma,
  invalidAddressDiagnostic,
} from '../../analysis/separators.ts';
import { damageAt } from '../../text/damage.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';

const key = 'namesrvAddr';

function syntax(broker: ConfFile) {
  const given = broker.given(key);
  const comment = broker.commentedOut(key);
  if (given === undefined && comment !== undefined && !broker.facts.workload)
    return [missingSettingDiagnostic('put-out', broker, [key, comment.value], key, `${key} is not set`)];
  if (
    given !== undefined &&
    !broker.isUnresolved(key) &&
    (damageAt(broker, given) !== undefined || isPlaceholder(key, given.value))
  )
    return [];
  const text = broker.text(key);
  // RocketMQ drops only trailing empty entries. Any other empty entry is an address without a port.
  const list = text.replace(/;+$/, '');
  const items = list === '' ? [] : list.split(';');
  if (text.includes(','))
    return [commaSeparatorDiagnostic(broker, key, () => 'Clients of the other NameServers do not find the broker.')];
  const scheme = /\b\w+:\/\//.exec(text)?.[0];
  if (scheme !== undefined)
    return [diagnosticAt('scheme', broker, key, `${scheme} in ${key} = ${text.trim()}`, scheme)];
  const portless = items.find((item) => parseEndpoint(item.trim()) === null);
  if (portless !== undefined) return [invalidAddressDiagnostic(broker, key, portless)];
  const space = items.find((item) => item !== item.trim());
  if (space === undefined) return [];
  const isAtEnd = /^\S.*\s$/.test(space) && list.endsWith(space);
  const place = isAtEnd ? 'at the end of' : `next to "${space.trim()}" in`;
  return [diagnosticAt('blank', broker, key, `a space ${place} ${key} = ${text.trim()}`, /\s;|;\s/.exec(text)?.[0])];
}

/**
 * Checks a proxy's `namesrvAddr`. Unlike a broker, a proxy starts with any value, so the consequences of an error
 * differ.
 */
function syntaxOfProxy(proxy: ConfFile): Diagnostic[] {
  const consequence =
    'RocketMQ keeps the space as part of the address, so the proxy cannot reach that NameServer. If there is no other, its clients find no topics.';
  const [found] = syntax(proxy);
  if (found?.case === 'commas') {
    const { whole } = partitionEntriesByComma(proxy.text(key));
    const known = whole === '' ? 'no NameServer' : `only ${whole}`;
    return [{ ...found, consequence: `RocketMQ splits the list only at semicolons, so the proxy knows ${known}.` }];
  }
  return found?.case === 'blank' ? [{ ...found, consequence }] : [];
}

export const rule: Rule = {
  title: 'namesrvAddr lists NameServers, separated by semicolons',
  cases: {
    'put-out': {
      severity: 'warning',
      finds: 'namesrvAddr that is commented out',
      consequence:
        'Unless the broker is started with -n or with NAMESRV_ADDR in its environment, it registers with no NameServer, and clients do not find it.',
      remedy: 'Check whether the command has -n. If not, uncomment the line.',
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof: 'no scenario starts a broker without a NameServer',
    },
    commas: {
      severity: 'error',
      finds: 'namesrvAddr with commas',
      consequence:
        'RocketMQ reads the whole value as one address. The broker either exits at start, or runs but is not visible to clients.',
      remedy: 'Separate the NameServers with semicolons.',
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof: 'no scenario gives a broker an unreachable address',
    },
    scheme: {
      severity: 'error',
      finds: 'http:// or another scheme in namesrvAddr',
      consequence:
        'The broker starts, but looks for a host named http://…. It registers with no NameServer, and clients do not find it.',
      remedy: "Write host:port without a scheme. Clients use RocketMQ's own protocol, not HTTP.",
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof: 'no scenario gives a broker an unreachable address',
    },
    port: {
      severity: 'error',
      finds: 'an entry of namesrvAddr without a port',
      consequence: 'The broker exits at start with code 253: "The Name Server Address[…] illegal".',
      remedy: 'Write each entry as host:port.',
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof: 'no scenario gives a broker an unreachable address',
    },
    blank: {
      severity: 'error',
      finds: 'spaces around a semicolon in namesrvAddr; up to 5.1.4 also at its end',
      consequence:
        'RocketMQ keeps the space. A host name with a space does not resolve, and a port with a space makes the broker exit at start with code 253.',
      remedy: 'Remove the spaces.',
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof: 'no scenario gives a broker an unreachable address',
    },
  },
  check: ({ brokers, files }) => [
    ...brokers.flatMap(syntax),
    ...files.filter(({ role }) => role === 'proxy').flatMap(syntaxOfProxy),
  ],
};
