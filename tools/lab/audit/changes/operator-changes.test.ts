import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directDial } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import type { Observer } from '../../cluster/observer.ts';
import { judgeTables } from '../../judge/tables.ts';
import { changedTopic, deletedTopic } from './changed-entries.ts';
import { OperatorChanges } from './operator-changes.ts';

const closed = () => Promise.reject(new Error('The connection is closed.'));
const refusal = () => Promise.reject(Object.create(RefusedError.prototype) as RefusedError);

/** Ways in which the deletion of a topic fails, and the value that the broker must have afterwards. */
const failures: Record<string, readonly [(real: Operator) => Partial<Operator>, required: string | undefined]> = {
  'a NameServer does not respond': [() => ({ deleteTopicInNamesrv: closed }), 'none'],
  'the broker refuses it': [() => ({ deleteTopic: refusal }), 'there'],
  'the response is lost': [(real) => ({ deleteTopic: (...args) => real.deleteTopic(...args).then(closed) }), undefined],
};

for (const [title, [failing, required]] of Object.entries(failures))
  test(`the deletion of ${deletedTopic} is no lost change if ${title}, and other changes are still checked`, async () => {
    await using broker = await startTestBroker('new');
    await using real = createOperator({ namesrvAddrs: [], release: 'new', log: silentLog, addressBook: directDial });
    const master = { name: 'broker-a-0', group: 'broker-a', address: broker.address };
    const operator = { ...real, ...failing(real) };
    const servers = { master: () => Promise.resolve(master), running: () => [master] };
    const observer = { operator, history: [], ...servers } as unknown as Observer;
    const settings = { waitsForSlavesMs: null, hasRelease4: false, postponesMessageTypes: false, offsetFlushMs: 1000 };
    const changes = new OperatorChanges({ observer, group: master.group, ...settings });

    await changes.begin();
    assert.notEqual(changes.failureReason, null);
    const reading = await changes.read();
    assert.deepEqual(judgeTables(reading).violations, []);
    assert.equal(reading.changes.findLast(({ entry }) => entry === 'deletedTopic')?.value, required);

    await real.deleteTopic(broker.address, changedTopic);
    assert.ok(judgeTables(await changes.read()).violations.some(({ fields }) => fields?.entry === 'topic'));
  });
