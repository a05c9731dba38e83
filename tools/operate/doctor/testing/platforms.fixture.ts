import type { Role } from '../../../model/deployment/role.ts';

export type Files = Readonly<Record<string, string>>;

interface Server {
  readonly role: Role;
  /** The name and text of its configuration. */
  readonly name: string;
  readonly text: string;
  /** Shell commands that run before the server starts, given the path of its configuration. */
  readonly before?: (file: string) => string;
}

const image = 'apache/rocketmq:5.3.3';
const prepare = ({ before }: Server, file: string) => before?.(file) ?? 'true';
const start = (server: Server, file: string) => `${prepare(server, file)}; sh mq${server.role} -c ${file}`;

function compose(server: Server, script: string): Files {
  const volumes = [`./conf/${server.name}:/etc/mq/own`, 'data:/home/rocketmq'];
  const service = JSON.stringify({ image, command: ['sh', '-c', script], volumes });
  return { [`conf/${server.name}`]: server.text, 'compose.yaml': `services:\n  one: ${service}\n` };
}

function pod(server: Server, script: string, initScript = 'true'): Files {
  const container = (name: string, text: string) => ({
    name,
    image,
    command: ['sh', '-c', text],
    volumeMounts: [
      { name: 'conf', mountPath: '/etc/mq' },
      { name: 'data', mountPath: '/home/rocketmq' },
    ],
  });
  const volumes = [
    { name: 'conf', configMap: { name: 'mq' } },
    { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
  ];
  const spec = { initContainers: [container('init', initScript)], containers: [container('one', script)], volumes };
  const resources = [
    { kind: 'ConfigMap', data: { [server.name]: server.text } },
    { kind: 'Pod', spec },
  ].map((resource) => JSON.stringify({ apiVersion: 'v1', metadata: { name: 'mq' }, ...resource }, null, 1));
  return { 'mq.yaml': resources.join('\n---\n') };
}

/** For each platform that the doctor understands, the files that start one server. */
export const platforms: Readonly<Record<string, (server: Server) => Files>> = {
  script: (server) => ({ [`conf/${server.name}`]: server.text, 'up.sh': start(server, `conf/${server.name}`) }),
  'script that writes the file': (server) => ({
    'up.sh': `cat > /etc/mq/${server.name} <<'END'\n${server.text}END\n${start(server, `/etc/mq/${server.name}`)}`,
  }),
  'unit and a script': (server) => ({
    [`conf/${server.name}`]: server.text,
    'mq.service': `[Service]\nExecStart=/opt/bin/mq${server.role} -c /opt/conf/${server.name}\n`,
    'bin/prepare.sh': prepare(server, `/opt/conf/${server.name}`),
  }),
  'unit with a preparation': (server) => ({
    [`conf/${server.name}`]: server.text,
    'mq.service': `[Service]\nExecStartPre=/bin/sh -c '${prepare(server, `/opt/conf/${server.name}`)}'\nExecStart=/opt/bin/mq${server.role} -c /opt/conf/${server.name}\n`,
  }),
  'script named like the program': (server) => ({
    [`conf/${server.name}`]: server.text,
    [`mq${server.role}.sh`]: start(server, `conf/${server.name}`),
  }),
  'docker run': (server) => ({
    [`conf/${server.name}`]: server.text,
    'up.sh': `docker run -v $PWD/conf:/etc/mq ${image} sh -c '${start(server, `/etc/mq/${server.name}`)}'`,
  }),
  Compose: (server) => compose(server, start(server, '/etc/mq/own')),
  'Compose and a script': (server) => ({
    ...compose(server, `sh mq${server.role} -c /etc/mq/own`),
    'up.sh': `${prepare(server, `conf/${server.name}`)}\ndocker compose up -d\n`,
  }),
  pod: (server) => pod(server, start(server, `/etc/mq/${server.name}`)),
  'pod with an init container': (server) =>
    pod(server, `sh mq${server.role} -c /etc/mq/${server.name}`, prepare(server, `/etc/mq/${server.name}`)),
};

/** Files that start a server in a way that the doctor cannot analyze. */
export const foreignStarts: readonly string[] = [
  'FROM apache/rocketmq:5.3.3\nCMD ["./own"]\n',
  '[program:mq]\ncommand=/opt/bin/mqcontroller\n',
  'subprocess.run(["sh", "mqbroker"])\n',
  'services:\n  one:\n    image: example.com/tools:rocketmq5\n',
  '- hosts: all\n  tasks:\n    - docker_container: { image: "apache/rocketmq:5.3.3" }\n',
  'java -cp lib org.apache.rocketmq.controller.ControllerStartup\n',
];

/** Shell commands that may start a server which the doctor cannot identify. */
export const unfollowedCommands: readonly string[] = [
  'sh bin/mq$1 &',
  'sh mqcontroller $OPTIONS &',
  'sh mqcontroller -c /etc/elsewhere.conf &',
  'screen -dmS mq sh mqcontroller',
  './more-servers.sh',
  'eval "$(cat commands)"',
  'docker run -d $IMAGE',
  `docker run -d ${image} /opt/own.sh`,
  'ssh other <<END\nsh mqcontroller\nEND',
  'java org.apache.rocketmq.namesrv.NamesrvStartup',
];
