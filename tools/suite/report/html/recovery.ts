import type { ClientRecovery } from '../../../lab/run/recovery.ts';
import type { ScenarioResult } from '../types.ts';
import { scenarioAnchor, badge } from './text.ts';
import { durationText } from '../../../base/text/units.ts';
import { escape } from '../../../base/text/html.ts';

export function renderRecovery({ recovery }: ScenarioResult): string {
  if (recovery === undefined) return '';
  const { client, version, fault, sendMs, deliveryMs, routePollMs } = recovery;
  const times = `sends were acknowledged again after ${durationText(sendMs)}, and new messages delivered after ${durationText(deliveryMs)}`;
  const polling =
    routePollMs === undefined ? '' : ` It polls the NameServers for routes every ${durationText(routePollMs)}.`;
  return `<p><b>Client ${escape(nameOf({ client, version }))}</b>, when the master ${escape(fault)}: ${times}.${polling}</p>`;
}

export function renderRecoveries(scenarios: readonly ScenarioResult[]): string {
  const rows = scenarios.flatMap((scenario) => {
    const { recovery, verdict, name } = scenario;
    if (recovery === undefined) return [];
    const { fault, sendMs, deliveryMs, routePollMs } = recovery;
    const polling = routePollMs === undefined ? 'unknown' : durationText(routePollMs);
    const cells = [nameOf(recovery), fault, durationText(sendMs), durationText(deliveryMs), polling];
    const link = `<a href="#${scenarioAnchor(scenario)}">${escape(name)}</a> ${badge(verdict)}`;
    return [`<tr>${cells.map((text) => `<td>${escape(text)}</td>`).join('')}<td>${link}</td></tr>`];
  });
  if (rows.length === 0) return '';
  const head = [
    'client',
    'the master',
    'could not send for',
    'got no new messages for',
    'polls routes every',
    'scenario',
  ];
  return `<section aria-labelledby="recovery"><h2 id="recovery">How long clients were interrupted</h2><p>From the loss of the master until the new master first acknowledged a message, and until that message was delivered.</p><div class="scroll" tabindex="0"><table><thead><tr>${head
    .map((text) => `<th scope="col">${text}</th>`)
    .join('')}</tr></thead><tbody>${rows.join('')}</tbody></table></div></section>`;
}

function nameOf({ client, version }: Pick<ClientRecovery, 'client' | 'version'>): string {
  return client.endsWith(version) ? client : `${client} ${version}`;
}
