import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAtPlace } from '../../analysis/docker.ts';
import { type Role, roles } from '../../../../model/deployment/role.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Mount, Workload } from '../../../../model/deployment/platforms/workload.ts';

const proof = 'no scenario runs containers';
const noFile = 'mqbroker, mqnamesrv and mqcontroller read only the file that -c names.';

const confOfRole = { broker: /broker/i, namesrv: /name-?srv|nameserver/i, controller: /controller/i, proxy: /proxy/i };

/** Matches files that RocketMQ reads without -c, or that belong to other programs. */
const ofOthers = /tls|ssl|acl|log|auth|application/i;

/** The mounts that look like the container's configuration, whether or not it reads them. */
function mountedFor({ mounts, role }: Workload): Mount[] {
  const confs = mounts.filter(
    ({ source, target }) => /\.(conf|properties)$/.test(target) || /\.(conf|properties)$/.test(source),
  );
  const isFor = (role: Workload['role']) => (mount: Mount) => confOfRole[role].test(`${mount.source} ${mount.target}`);
  const named = confs.filter(isFor(role));
  const others = roles.filter((other) => other !== role);
  return named.length > 0
    ? named
    : confs.filter(
        (mount) => !ofOthers.test(`${mount.source} ${mount.target}`) && !others.some((other) => isFor(other)(mount)),
      );
}

/**
 * Checks that a container's command reads the configuration file that is mounted for it.
 * @param roleOfFile the role of each file that a command reads
 */
function unreadMountDiagnostics(workload: Workload, roleOfFile: ReadonlyMap<string, Role>): Diagnostic[] {
  const { command, docker, name } = workload;
  if (docker === undefined) return [];
  const { from, path } = docker.reads;
  const mount = mountedFor(workload).find(({ source }) => (roleOfFile.get(source) ?? workload.role) === workload.role);
  const place = command ?? workload;
  if (from === 'nothing' && mount !== undefined) {
    const text = `container "${name}" is started without -c, so ${mount.target} is not read`;
    return [diagnosticAtPlace('no-option', place, text, `Add -c ${mount.target} to the command.`, [mount])];
  }
  const orMount = path?.startsWith('/') ? `, or mount ${mount?.source} at ${path}` : '';
  const remedy = mount === undefined ? undefined : `Use -c ${mount.target}${orMount}.`;
  const places = mount === undefined ? [] : [mount];
  if (from === 'missing') {
    const text = `container "${name}" is started with -c ${path}, which is neither mounted nor included in the image ${docker.image}`;
    return [diagnosticAtPlace('missing', place, text, remedy, places)];
  }
  if (from === 'image' && mount !== undefined) {
    return [
      diagnosticAtPlace(
        'sample',
        place,
        `container "${name}" reads ${path} from its image instead of the mounted ${mount.target}`,
        remedy,
        places,
      ),
    ];
  }
  const release = /rocketmq-([\d.]+)\//.exec(path ?? '')?.[1];
  if (from !== 'image' || release === undefined || /:[^/]*\d+\.\d+/.test(docker.image)) return [];
  return [
    diagnosticAtPlace(
      'latest',
      place,
      `container "${name}" reads a file of release ${release} from the image ${docker.image}`,
    ),
  ];
}

function ignoredConfDiagnostics({ files }: Deployment): Diagnostic[] {
  return files.flatMap(({ facts: { start } }) => {
    if (start?.ignored === undefined) return [];
    const text = `${start.name} is started without -c, so it does not read ${start.ignored}`;
    return [
      diagnosticAtPlace('no-option', start, text, `Add -c and the path of that file to the command.`, [
        { path: start.ignored, line: 1 },
      ]),
    ];
  });
}

export const rule: Rule = {
  title: 'A process reads the configuration file intended for it',
  cases: {
    'no-option': {
      severity: 'error',
      harm: 'service',
      finds:
        'a configuration file that is mounted into a container or is next to a start script, while the command has no -c',
      consequence:
        "None of the file's lines takes effect. The process runs with defaults: a broker uses the name and address of its machine or container, and access control is off.",
      remedy: 'Pass the file with -c.',
      reason: noFile,
      proof,
      leadsTo: ['D30', 'D63'],
    },
    missing: {
      severity: 'error',
      harm: 'start',
      finds: 'a file named by -c that does not exist in the container',
      consequence: 'The process exits at start with code 255.',
      remedy: 'Mount a file at this path, or point -c to the file that exists.',
      reason: noFile,
      proof,
    },
    sample: {
      severity: 'error',
      finds: "a command that uses the image's sample file, while another configuration file is mounted",
      consequence:
        "None of the mounted file's lines takes effect. The server has the names of the sample, such as broker-a of DefaultCluster.",
      remedy: 'Pass the mounted file with -c.',
      reason: noFile,
      proof,
      leadsTo: ['D30', 'D8/doubled'],
    },
    latest: {
      severity: 'warning',
      harm: 'start',
      finds: 'a -c path that contains a release number, with an image tag that does not',
      consequence:
        'When the image changes to another release, the path no longer exists and the process exits at start.',
      remedy: 'Pin the release in the image tag, or mount a file and pass it with -c.',
      reason: noFile,
      proof,
    },
  },
  check(deployment) {
    const roleOfFile = new Map(
      deployment.files.flatMap(({ path, role, facts }) => (facts.workload && !facts.within ? [[path, role]] : [])),
    );
    return [
      ...deployment.workloads.flatMap((workload) => unreadMountDiagnostics(workload, roleOfFile)),
      ...ignoredConfDiagnostics(deployment),
    ];
  },
};
