import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FaultList, describeRoleAndFault } from './fault-list.ts';
import type { PlannedServer } from './plan-servers.ts';

const broker = { name: 'broker-a-0', role: 'broker' } as PlannedServer;
const controller = { name: 'controller-0', role: 'controller' } as PlannedServer;

test('each fault keeps the role that its server had, also after it is cleared', () => {
  const list = new FaultList();
  list.begin({ server: broker, name: 'paused', wasMaster: true });
  list.begin({ server: broker, name: 'killed', wasMaster: false });
  assert.deepEqual(list.takeFaultsOf(broker), ['killed', 'paused']);
  assert.deepEqual(list.open, []);
  assert.deepEqual(list.all.map(describeRoleAndFault), ['master paused', 'slave killed']);
  assert.deepEqual(list.ofMasters.map(describeRoleAndFault), ['master paused']);
  assert.equal(list.of(broker).name, 'killed');
  assert.throws(() => list.of(controller), /a fault of controller-0, but no earlier step/);
});

test("a controller's fault does not move the time from which sends are checked", () => {
  const list = new FaultList();
  assert.equal(list.hasHitControllers, false);
  list.begin({ server: controller, name: 'killed', wasMaster: false });
  assert.deepEqual([list.hasHitControllers, list.lastMs], [true, 0]);
  list.begin({ server: broker, name: 'killed', wasMaster: true });
  assert.equal(list.lastMs, list.of(broker).atMs);
});
