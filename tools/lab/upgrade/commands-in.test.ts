import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsIn } from './commands-in.ts';

const commands = (sentence: string) => commandsIn(sentence).flatMap(({ text, isCommand }) => (isCommand ? [text] : []));

test('a command ends before the punctuation of its sentence', () => {
  const sentences: [sentence: string, ...found: string[]][] = [
    ['mqadmin updateBrokerConfig -b h:1 -k a -v 4. Producers leave.', 'mqadmin updateBrokerConfig -b h:1 -k a -v 4'],
    ['For mqadmin, type docker run --rm i:5.3.3 sh mqadmin …: it', 'docker run --rm i:5.3.3 sh mqadmin …'],
    ["mqadmin consumerProgress -n 'a:1;b:1' -g GROUP shows none", "mqadmin consumerProgress -n 'a:1;b:1' -g GROUP"],
    ['On h, stop x: sh bin/mqshutdown broker', 'sh bin/mqshutdown broker'],
    [
      'Start it: nohup sh bin/mqbroker -c /a/b.conf &. It is there when mqadmin clusterList -n h:1 lists it.',
      'nohup sh bin/mqbroker -c /a/b.conf &',
      'mqadmin clusterList -n h:1',
    ],
    [
      "On h, start it: nohup sh bin/mqbroker -n 'a:1;b:1' -c b.conf &.",
      "nohup sh bin/mqbroker -n 'a:1;b:1' -c b.conf &",
    ],
    ['On h, start it: nohup sh bin/mqnamesrv &. Go on.', 'nohup sh bin/mqnamesrv &'],
    ['Put it back: cp -a /s.kept/. /s/', 'cp -a /s.kept/. /s/'],
    ['Keep it: mkdir -p /s.kept && cp -a /s/. /s.kept/. Go on.', 'mkdir -p /s.kept && cp -a /s/. /s.kept/'],
    ['Copy: rsync -aS --delete h:/s/ /t/', 'rsync -aS --delete h:/s/ /t/'],
    ["Empty it: mv '/my s' '/my s'-old && mv '/my s'-new '/my s'.", "mv '/my s' '/my s'-old && mv '/my s'-new '/my s'"],
    [
      "Keep it: mkdir -p '/my s'.kept && cp -a '/my s'/. '/my s'.kept/. Go on.",
      "mkdir -p '/my s'.kept && cp -a '/my s'/. '/my s'.kept/",
    ],
    ["Copy: rsync -aS --delete h:'/my s'/ '/my s'/", "rsync -aS --delete h:'/my s'/ '/my s'/"],
    [
      "On h, start it: nohup sh bin/mqbroker -c 'my conf'\\''s/b.conf' &.",
      "nohup sh bin/mqbroker -c 'my conf'\\''s/b.conf' &",
    ],
    ['Wait until it is there.'],
  ];
  for (const [sentence, ...found] of sentences) {
    assert.deepEqual(commands(sentence), found);
    assert.equal(
      commandsIn(sentence)
        .map(({ text }) => text)
        .join(''),
      sentence,
    );
  }
});
