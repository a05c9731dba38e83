import assert from 'node:assert/strict';
import { test } from 'node:test';
import { programInCommand } from './program.ts';

const cases: readonly (readonly [readonly string[], string | null])[] = [
  [['sh', 'mqbroker', '-c', '/conf/broker.conf'], 'broker /conf/broker.conf null'],
  [['./mqnamesrv'], 'namesrv null null'],
  [['sh', '-c', 'cd /home/rocketmq/bin && ./mqnamesrv'], 'namesrv null null'],
  [
    ['/bin/bash', '-ec', 'exec "$ROCKETMQ_HOME/bin/mqbroker" -n "a:1;b:1" \\\n -c /x/b.conf > log'],
    'broker /x/b.conf a:1;b:1',
  ],
  [['/bin/sh', '-c', 'sleep 5; ./mqcontroller.sh -c c.conf &'], 'controller c.conf null'],
  [['sh', 'mqproxy', '-pc', 'rmq-proxy.json', '-n', 'a:1'], 'proxy rmq-proxy.json a:1'],
  [['broker', '-c', 'b.conf'], 'broker b.conf null'],
  [['nameserver'], 'namesrv null null'],
  [['sh', '/scripts/start.sh', 'broker'], null],
  [['java', '-jar', 'console.jar'], null],
  [[], null],
];
for (const [words, wanted] of cases) {
  test(`program: ${JSON.stringify(words)} starts ${wanted ?? 'none of RocketMQ'}`, () => {
    const program = programInCommand(words);
    assert.equal(program && `${program.role} ${program.conf} ${program.namesrvAddr}`, wanted);
  });
}
