import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../../base/full-run.fixture.ts';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker, until } from '../test-broker.fixture.ts';

for (const compatibleWithOldNameSrv of testVariants([true, false])) {
  test(`consumers continue on the acting slave, and the returning master takes over their offsets${compatibleWithOldNameSrv ? '' : ' (901)'}`, async () => {
    await using namesrv = await startTestNamesrv('new', { supportActingMaster: true });
    const settings = {
      namesrvAddr: namesrv.address,
      enableSlaveActingMaster: true,
      syncBrokerMemberGroupPeriod: 50,
      compatibleWithOldNameSrv,
    };
    await using master = await startTestBroker('new', settings);
    for (let i = 0; i < 3; i++) assert.equal((await master.send('TBW102')).code, 0);
    const ofSlave = { ...settings, brokerRole: 'SLAVE', brokerId: 1, slaveReadEnable: true } as const;
    await using slave = await startTestBroker('new', ofSlave);
    const atEnd = async () => (await slave.pull('TBW102', 0, 3, { sysFlag: '5', commitOffset: '3' })).code;
    await until(
      async () => (await slave.pull('TBW102', 0, 2)).code === 0,
      () => 'the messages are not on the slave',
      20_000,
    );
    assert.equal(await atEnd(), 20, 'ask the master');
    await master.stop();
    await until(
      async () => (await atEnd()) === 19,
      () => 'the slave sends consumers to the master',
      20_000,
    );
    assert.equal((await namesrv.route('TBW102'))!.brokerDatas[0]!.brokerAddrs.get(0), slave.address);
    await using again = await startTestBroker('new', settings, master.storePathRootDir);
    const place = { consumerGroup: 'CG', topic: 'TBW102', queueId: '0' };
    assert.equal((await again.ask(RequestCode.QUERY_CONSUMER_OFFSET, place)).extFields?.offset, '3');
    await until(
      async () => (await atEnd()) === 20,
      () => 'the slave still stands in',
      20_000,
    );
  });
}
