import { type DataTable, Then } from '@cucumber/cucumber';
import { assertResponses } from '../tools/lab/actions/protocol/exchanges.ts';
import { readRequestTable, requestTableMistake } from '../tools/lab/actions/protocol/request-table.ts';
import { resolveRunningServers } from '../tools/lab/trial/who.ts';
import { traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then(
  '{who} answer(s) these requests',
  traits((_who: string, table: DataTable) => {
    const mistake = requestTableMistake(table.raw());
    return mistake === null ? {} : { mistake };
  }),
  async function (this: SwitchlabWorld, who: string, table: DataTable) {
    const exchanges = readRequestTable(table.raw());
    for (const server of await resolveRunningServers(this.trial, who))
      await assertResponses(this.trial, server, exchanges);
  },
);
