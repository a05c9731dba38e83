import type { ClientRecovery } from '../../../lab/run/recovery.ts';
import type { ScenarioResult } from '../types.ts';
import { badge, scenarioLink, scrollingTable, tableCells } from './text.ts';
import { durationText } from '../../../base/text/units.ts';
import { type Html, html, noHtml } from '../../../base/text/html.ts';

export function renderRecovery({ recovery }: ScenarioResult): Html {
  if (recovery === undefined) return noHtml;
  const { client, version, fault, sendMs, deliveryMs, routePollMs } = recovery;
  const times = `sends were acknowledged again after ${durationText(sendMs)}, and new messages delivered after ${durationText(deliveryMs)}`;
  const polling =
    routePollMs === undefined ? '' : ` It polls the NameServers for routes every ${durationText(routePollMs)}.`;
  return html`<p><b>Client ${nameOf({ client, version })}</b>, when the master ${fault}: ${times}.${polling}</p>`;
}

export function renderRecoveries(scenarios: readonly ScenarioResult[]): Html {
  const rows = scenarios.flatMap((scenario) => {
    const { recovery, verdict, name } = scenario;
    if (recovery === undefined) return [];
    const { fault, sendMs, deliveryMs, routePollMs } = recovery;
    const polling = routePollMs === undefined ? 'unknown' : durationText(routePollMs);
    const cells = [nameOf(recovery), fault, durationText(sendMs), durationText(deliveryMs), polling];
    const link = html`${scenarioLink(scenario, name)} ${badge(verdict)}`;
    return [html`<tr>${tableCells([...cells, link])}</tr>`];
  });
  if (rows.length === 0) return noHtml;
  const head = [
    'client',
    'the master',
    'could not send for',
    'got no new messages for',
    'polls routes every',
    'scenario',
  ];
  return html`<section aria-labelledby="recovery"><h2 id="recovery">How long clients were interrupted</h2><p>From the loss of the master until the new master first acknowledged a message, and until that message was delivered.</p>${scrollingTable(head, rows)}</section>`;
}

function nameOf({ client, version }: Pick<ClientRecovery, 'client' | 'version'>): string {
  return client.endsWith(version) ? client : `${client} ${version}`;
}
