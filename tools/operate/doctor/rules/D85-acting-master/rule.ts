import { hasFixedRole } from '../../../../model/deployment/fixed-roles.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const ofBroker = 'enableSlaveActingMaster';
const ofNamesrv = 'supportActingMaster';

export const rule: Rule = {
  title: 'NameServers support acting masters if the brokers use them',
  cases: {
    unsupported: {
      severity: 'warning',
      finds: 'enableSlaveActingMaster with a NameServer that has no supportActingMaster = true',
      consequence:
        'When the master is down, this NameServer reports no master to clients. Ordered consumption stops, and consumer offsets are not stored.',
      remedy: markAdviceFromSource(`Set ${ofNamesrv} = true on every NameServer, and restart them one at a time.`),
      link: 'https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/cn/SlaveActingMasterMode.md',
      proof: 'no scenario gives an acting master such a NameServer',
    },
  },
  check: ({ brokers, namesrvs }) => {
    const acting = brokers.find((broker) => hasFixedRole(broker) && broker.flag(ofBroker));
    if (acting === undefined) return [];
    return namesrvs
      .filter((namesrv) => !namesrv.flag(ofNamesrv))
      .map((namesrv) =>
        diagnosticAt(
          'unsupported',
          namesrv,
          ofNamesrv,
          `${ofNamesrv} is not true, but brokers have ${ofBroker} = true`,
        ),
      );
  },
};
