import { type RuleTestCase, fixedBroker, namesrv } from '../../testing/cluster.fixture.ts';

const single = '10.0.0.8:9876';
const both = '10.0.0.8:9876;10.0.0.9:9876';
const masters = (lists: readonly string[]) =>
  lists.map((namesrvAddr, i) =>
    fixedBroker(0, { brokerName: `broker-${i}`, brokerIP1: `10.0.1.${i + 1}`, namesrvAddr }),
  );

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D28/other-port'],
    bad: [namesrv({ listenPort: 9877 }), fixedBroker()],
    nearMiss: [namesrv({ listenPort: 9877 }), fixedBroker(0, { namesrvAddr: 'mq.example.com:9877' })],
  },
  {
    // The near miss gives the file of only one of the two listed NameServers.
    finds: ['D28/not-dialled'],
    bad: [namesrv({}, { host: '10.0.0.7' }), ...masters([both])],
    nearMiss: [namesrv({}, { host: '10.0.0.8' }), ...masters([both])],
  },
  {
    finds: ['D28/not-dialled'],
    bad: [namesrv({ bindAddress: '10.0.0.7' }), ...masters([both])],
    nearMiss: [namesrv({ bindAddress: '10.0.0.7' }), ...masters(['mq.example.com:9876'])],
  },
  { finds: ['D28/lacks'], bad: masters([both, single, both]), nearMiss: masters([both, both, both]) },
  {
    // A broker may list the NameServer on its own machine as localhost.
    finds: ['D28/lacks'],
    bad: masters([both, '127.0.0.1:9876;10.0.0.8:9876']),
    nearMiss: masters(['10.0.1.1:9876;10.0.1.2:9876', '10.0.1.1:9876;127.0.0.1:9876']),
  },
  {
    // Lists without a common NameServer belong to separate environments.
    finds: ['D28/lacks'],
    bad: masters([both, single]),
    nearMiss: masters([single, '10.0.0.9:9876']),
  },
];
