import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shellReader } from './shell.ts';

function read(text: string) {
  return shellReader.read([{ path: 'mq/install.sh', text }], {
    text: () => null,
    pairs: () => null,
    names: () => [],
    given: [],
    owner: () => 'unknown',
  });
}

const written = (text: string) =>
  read(text).confs.flatMap(({ within, pairs }) =>
    pairs.map(({ line, key, value, isUnresolved }) => `${within}:${line} ${key}=${value}${isUnresolved ? '?' : ''}`),
  );

const scripts: readonly (readonly [string, string, readonly string[]])[] = [
  ['a here-document', 'cat > b.conf <<EOF\na=1\nEOF', ['b.conf:2 a=1']],
  ['a shift in arithmetic', '(( n = 1 << 2 ))\necho a=1 > b.conf', ['b.conf:2 a=1']],
  ['a name in ANSI-C quotes', "echo a=1 > $'b.conf'", ['b.conf:1 a=1']],
  ['what follows a stray token', 'x; ; echo a=1 > b.conf\nfi\necho b=2 >> b.conf', ['b.conf:1 a=1', 'b.conf:3 b=2']],
  ['one with tabs, through tee', 'cat <<-EOF | sudo tee b.conf >/dev/null\n\ta=1\n\tEOF', ['b.conf:2 a=1']],
  ['tee with a here-document', 'sudo tee b.conf <<"EOF"\na=$X\nEOF', ['b.conf:2 a=$X']],
  [
    'a variable of the script',
    'N=broker-a\ncat >b.conf <<EOF\nbrokerName=${N}-1\nEOF',
    ['b.conf:3 brokerName=broker-a-1'],
  ],
  [
    'one that is open',
    'cat >b.conf <<EOF\nbrokerName=$1\nid=${ID:-0}\nEOF',
    ['b.conf:2 brokerName=$1?', 'b.conf:3 id=0'],
  ],
  ['one with two values', 'if x; then I=0; else I=1; fi\necho "id=$I" > b.conf', ['b.conf:2 id=$I?']],
  [
    'echo and printf',
    'echo "a=1" > b.conf\necho b=2 >> b.conf\nprintf "c=3\\nd=4\\n" >>b.conf',
    ['b.conf:1 a=1', 'b.conf:2 b=2', 'b.conf:3 c=3', 'b.conf:3 d=4'],
  ],
  ['a name in quotes', 'cat > "$DIR/b.conf" <<EOF\na=1\nEOF', ['$DIR/b.conf:2 a=1']],
  ['comments, errors and other files', '# cat > b.conf <<EOF\necho a=1 2> b.conf\necho a=1 > notes.txt', []],
  ['Windows line ends', 'cat > b.conf <<EOF\r\na=1\r\nEOF\r\n', ['b.conf:2 a=1']],
  ['an end that is missing', 'cat > b.conf <<EOF\na=1', ['b.conf:2 a=1']],
];
for (const [name, text, wanted] of scripts)
  test(`the settings that a script writes are read: ${name}`, () => assert.deepEqual(written(text), wanted));

test('docker run starts containers, with the files that the script writes', () => {
  const { confs, workloads } = read(`
cat > conf/b.conf <<END
brokerName=b
END
docker run -d --name ns --network=mq apache/rocketmq:5.3.3 sh mqnamesrv
docker run -dp 10911:10911 --name b --net mq -e NAMESRV_ADDR=ns:9876 \\
  -v $(pwd)/conf/b.conf:/b.conf -v data:/home/rocketmq/store \\
  apache/rocketmq:5.3.3 sh mqbroker -c /b.conf`);
  assert.deepEqual(
    workloads.map(({ name, line }) => `${name}:${line}`),
    ['ns:5', 'b:6'],
  );
  const broker = confs.find(({ role }) => role === 'broker')!;
  assert.deepEqual(
    broker.pairs.map(({ line, key, value }) => `${line} ${key}=${value}`),
    ['3 brokerName=b', '6 namesrvAddr=ns:9876'],
  );
  assert.deepEqual(
    broker.workload!.ports.map(({ line, published }) => `${line} ${published}`),
    ['6 10911'],
  );
  assert.deepEqual(broker.workload!.docker!.neighbours, ['ns', 'b', 'host.docker.internal']);
  assert.equal(confs.length, 2);
});

test('a missing --env-file makes namesrvAddr unresolved', () => {
  const { confs } = read('docker run --env-file secret.env apache/rocketmq:5.3.3 sh mqbroker');
  assert.deepEqual(
    confs[0]!.pairs.map(({ line, value, isUnresolved }) => [line, value, isUnresolved]),
    [[1, '$NAMESRV_ADDR', true]],
  );
});

test('a Compose file that a script writes is parsed, with the line numbers of the script', () => {
  const { confs, workloads } = read(`cat > "$BASE/mq/broker.conf" <<END
brokerIP1=$IP
END
cat > "$BASE/docker-compose.yml" <<'END'
services:
  broker:
    image: apache/rocketmq:5.3.3
    command: sh mqbroker -c /broker.conf
    ports: ["10911:10911"]
    volumes: ["./mq/broker.conf:/broker.conf"]
END`);
  assert.deepEqual(
    workloads.map(({ name, line, ports }) => [name, line, ports[0]!.line]),
    [['broker', 6, 9]],
  );
  assert.deepEqual(
    confs.map(({ pairs }) => pairs),
    [[{ key: 'brokerIP1', value: '$IP', line: 2, isUnresolved: true }]],
  );
});
