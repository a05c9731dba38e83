import type { ServerSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { serversByRole, serversMatchingFile } from '../../live/servers-of.ts';
import { undoSlaveRatioAdjustment, nonDefaultSettings } from '../../live/settings-lines.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { normalizedValue } from '../../../../model/deployment/values.ts';

/** Keys that are not compared, because the controllers or the machine determine their values. */
const uncomparedKeyPattern =
  /^(brokerId|brokerRole|haMasterAddress|haListenPort|listenPort|brokerIP[12]|namesrvAddr|bindAddress|\w*[pP]ath\w*)$/;

function check({ running, kept }: Deployment): Diagnostic[] {
  if (running === null) return [];
  return kept.flatMap((file) => {
    const servers = serversMatchingFile(file, running);
    // If several servers match, the file cannot be attributed to one.
    if (servers.length > 1) return [];
    const [server] = servers;
    if (server !== undefined) {
      const settings =
        server.settings &&
        undoSlaveRatioAdjustment(server.settings, server.release, file.given('brokerRole')?.value.trim());
      return [...changed(file, { ...server, settings }), ...missingFromFileDiagnostics(file, { ...server, settings })];
    }
    const isSure = serversByRole(running)[file.role].every(({ settings }) => settings !== null);
    return isSure && file.role !== 'proxy'
      ? [diagnosticAt('no-server', file, '', 'no running server uses this file')]
      : [];
  });
}

function changed(file: ConfFile, { address, settings }: ServerSnapshot): Diagnostic[] {
  const lines = new Map(file.facts.pairs.map((pair) => [pair.key, pair]));
  return [...lines.values()].flatMap(({ key, isUnresolved }) => {
    const runs = settings?.get(key);
    if (runs === undefined || isUnresolved || uncomparedKeyPattern.test(key) || file.given(key) === undefined)
      return [];
    const wanted = file.text(key);
    if (isSame(normalizedValue(key, runs), wanted)) return [];
    return [
      diagnosticAt(
        'differs',
        file,
        key,
        `${settingText(key, wanted)}, but ${address} runs with ${settingText(key, runs)}`,
      ),
    ];
  });
}

/** Reports non-default settings of the running server that the file lacks. */
function missingFromFileDiagnostics(file: ConfFile, { address, settings, release }: ServerSnapshot): Diagnostic[] {
  if (file.facts.isPartial || settings === null || release === null) return [];
  return nonDefaultSettings(file.role, release, settings)
    .filter(([key]) => file.given(key) === undefined && !uncomparedKeyPattern.test(key) && file.keys.has(key))
    .filter(([key, value]) => !isSame(normalizedValue(key, value), file.text(key)))
    .map(([key, value]) =>
      diagnosticAt('unfiled', file, key, `${address} runs with ${settingText(key, value)}, which is not in the file`),
    );
}

function isSame(first: string, second: string): boolean {
  return first.trim() === second.trim() || (first.trim() !== '' && Number(first) === Number(second));
}

const common = {
  harm: 'misled',
  reason: 'The settings were read from the running server.',
  proof: 'the finding is observed directly on a running cluster',
} as const;

export const rule: Rule = {
  title: 'Configuration files match the running servers',
  cases: {
    differs: {
      ...common,
      severity: 'warning',
      finds: "a line whose value differs from the running server's",
      consequence: 'At the next start, the server switches to the value in the file.',
      remedy: 'Write the intended value into the file before the next restart.',
    },
    unfiled: {
      ...common,
      severity: 'warning',
      finds: 'a setting of a running server that is not in its file',
      consequence: 'The setting is lost at the next start.',
      remedy: 'Add the line to the file if you want to keep the setting.',
    },
    'no-server': {
      ...common,
      severity: 'warning',
      finds: 'a file that no running server in the cluster uses',
      consequence: 'Its server is not running, or was started with another file.',
      remedy: 'Look for its process, and check which file -c names on its command line.',
    },
  },
  check,
};
