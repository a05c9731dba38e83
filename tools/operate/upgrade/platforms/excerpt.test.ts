import assert from 'node:assert/strict';
import { test } from 'node:test';
import { abridgeChangedLine } from './excerpt.ts';

const shown = (line: string) => abridgeChangedLine(line, line.replaceAll('4.9.7', '5.3.3'))[1];

test('a line that cannot hold a secret is shown in full, so that patch can apply it', () => {
  for (const line of [
    '    image: apache/rocketmq:4.9.7',
    '  - {name: namesrv, image: "apache/rocketmq:4.9.7", command: [sh, mqnamesrv]}',
    'docker run -d --name a -p 9876:9876 -v data:/data apache/rocketmq:4.9.7 sh mqnamesrv',
    'export MQ_HOME="/opt/rocketmq-4.9.7"',
    "nohup sh /opt/rocketmq-4.9.7/bin/mqbroker -n '10.0.0.1:9876;mq2:9876' -c $HOME/a.conf > ~/a.out 2>&1 &",
    '      - ./a.conf:/home/rocketmq/rocketmq-4.9.7/conf/a.conf:ro',
  ])
    assert.equal(shown(line), line.replace('4.9.7', '5.3.3'));
});

test('text that is not known to be harmless is omitted, even within a word', () => {
  const expected = {
    'docker run -e A=x apache/rocketmq:4.9.7 sh mqbroker': '… apache/rocketmq:5.3.3 sh mqbroker',
    '  image: apache/rocketmq:4.9.7 # x': '  image: apache/rocketmq:5.3.3 …',
    'A=/x B=/opt/rocketmq-4.9.7 C=1': '… B=/opt/rocketmq-5.3.3 …',
    'wget https://me:x@repo/rocketmq-4.9.7?sig=x': '…repo/rocketmq-5.3.3…',
    'JAVA_OPT=-Da=x,/opt/rocketmq-4.9.7/a,x': '…/opt/rocketmq-5.3.3/a…',
  };
  for (const [line, text] of Object.entries(expected)) assert.equal(shown(line), text);
});

test('a replacement with a different number of words is shown in full', () => {
  assert.deepEqual(abridgeChangedLine('TimeoutStopSec=1min 5s', 'TimeoutStopSec=600'), [
    'TimeoutStopSec=1min 5s',
    'TimeoutStopSec=600',
  ]);
  assert.deepEqual(abridgeChangedLine('  image: ${R}/mq:${TAG}', '  image: r/mq:5.3.3'), [
    '  image: ${R}/mq:${TAG}',
    '  image: r/mq:5.3.3',
  ]);
});
