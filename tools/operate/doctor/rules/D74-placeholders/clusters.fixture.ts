import { type RuleTestCase, brokerFileOfText } from '../../testing/cluster.fixture.ts';

const open = [
  'brokerIP1=xxx.xxx.xxx.xxx',
  'brokerIP1=192.168.1.x',
  'namesrvAddr=<namesrv-ip>:9876',
  'storePathRootDir={{ rocketmq_home }}/store',
  'brokerIP1=YOUR_HOST_IP',
  'brokerIP1=your.broker.ip',
  'namesrvAddr=__NAMESRV__:9876',
  'storePathRootDir=@DATA_DIR@/store',
  'storePathRootDir=%ROCKETMQ_HOME%/store',
  'namesrvAddr=ip1:9876;ip2:9876',
  'brokerIP1=你的公网IP',
  'brokerClusterName=CHANGE_ME',
  'brokerName={{ name }}\nlistenPort={{ port }}\nslaveReadEnable={{ reads }}',
];

/** Real names that resemble placeholders. */
const real = [
  'brokerName=yours-truly',
  'dLegerGroup=x.x',
  'regionId=shipping__orders',
  'namesrvAddr=ip-10-0-0-1.ec2.internal:9876;vip:9876;xxl.example.com:9876',
  'storePathRootDir=/data/user@host/store',
  'brokerClusterName=todo-app',
];

export const cases: readonly RuleTestCase[] = open.map((line) => ({
  finds: ['D74/open'],
  bad: [brokerFileOfText(line)],
  nearMiss: [brokerFileOfText(real.join('\n'))],
}));
