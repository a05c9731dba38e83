import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { parseEndpoint } from '../../../model/deployment/host.ts';
import { SetupError } from '../../../base/errors.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { doPatchesChangeController } from '../../../model/known-issues/patches.ts';
import { apacheImageOf } from '../platforms/images.ts';

const port = 9878;

/**
 * Writes the files for new controllers, one folder per host, deployed the same way as the brokers: a manifest, or a
 * configuration with a Compose file. For scripts and systemd units only the configuration is written, and the runbook
 * contains the start file.
 * @param list hosts such as `mq1,mq2,mq3`, each with a port unless it is 9878
 */
export function writeNewControllerFiles(list: string, folder: string, brokers: readonly ConfFile[], to: Target): void {
  const given = list.split(/[,;]/).map((item) => addressOf(item.trim()));
  const pods = brokers.find(({ facts }) => facts.workload?.kind === 'kubernetes')?.facts.workload!.pods;
  // A name that is not a valid Service name denotes a host outside Kubernetes.
  const podImage =
    pods !== undefined && given.every((address) => /^[a-z][a-z\d-]*:/.test(address)) ? imageOf(to) : null;
  const addresses = podImage === null ? given : given.map((address) => address.replace(/^[^:]+/, '$&-0.$&'));
  const image = brokers.flatMap(({ facts }) => facts.workload?.docker?.image ?? [])[0];
  const peers = addresses.map((address, i) => `n${i}-${address}`).join(';');
  for (const i of addresses.keys()) {
    const [host, listen] = given[i]!.split(':') as [string, string];
    const hostFolder = path.join(folder, host.replaceAll(/[^\w.-]+/g, '-'));
    mkdirSync(hostFolder, { recursive: true });
    const settings = {
      controllerDLegerGroup: 'controllers',
      controllerDLegerPeers: peers,
      controllerDLegerSelfId: `n${i}`,
      controllerStorePath:
        image === undefined && podImage === null ? '/data/rocketmq/controller' : '/home/rocketmq/controller',
    };
    if (podImage !== null) {
      const pod = { name: host, namespace: pods!.namespace, image: podImage, port: Number(listen) };
      writeFileSync(path.join(hostFolder, 'controller.yaml'), manifestText(pod, propertiesText(settings)));
      continue;
    }
    writeFileSync(path.join(hostFolder, 'controller.conf'), propertiesText(settings));
    if (image !== undefined)
      writeFileSync(path.join(hostFolder, 'docker-compose.yml'), composeText(imageOf(to), i, listen));
  }
}

function imageOf(to: Target): string {
  const image = apacheImageOf(to);
  if (image !== null && !doPatchesChangeController(to.patches ?? [])) return image;
  const reason = image === null ? 'names no release for their image' : "has patches that Apache's image lacks";
  throw new SetupError(
    `--controllers writes containers, but ${to.name} ${reason}. Write their files yourself, and pass them with --add.`,
  );
}

function addressOf(item: string): string {
  const address = parseEndpoint(item) === null ? `${item}:${port}` : item;
  if (/^[\w.-]+:\d+$/.test(address)) return address;
  throw new SetupError(`--controllers has "${item}", which is not a host name. Use the form mq1,mq2,mq3.`);
}

function composeText(image: string, i: number, listen: string): string {
  return `services:
  controller-${i}:
    image: ${image}
    restart: always
    # Docker creates ./data with root as its owner.
    user: root
    ports: ["${listen}:${listen}"]
    volumes:
      - ./data:/home/rocketmq/controller
      - ./controller.conf:/home/rocketmq/controller.conf
    command: sh mqcontroller -c /home/rocketmq/controller.conf
`;
}

interface ControllerPod {
  readonly name: string;
  readonly namespace: string | null;
  readonly image: string;
  readonly port: number;
}

/**
 * Returns the Kubernetes manifest of one controller. It is a StatefulSet with a single pod, so that each controller has
 * its own configuration and is started by its own step.
 */
function manifestText({ name, namespace, image, port: listen }: ControllerPod, conf: string): string {
  const metadata = `metadata: { name: ${name}${namespace === null ? '' : `, namespace: ${JSON.stringify(namespace)}`} }`;
  return `apiVersion: v1
kind: ConfigMap
${metadata}
data:
  controller.conf: |
${conf.trimEnd().replaceAll(/^/gm, '    ')}
---
apiVersion: v1
kind: Service
${metadata}
spec:
  clusterIP: None
  # A controller resolves its own name before it is ready.
  publishNotReadyAddresses: true
  selector: { app: ${name} }
  ports: [{ port: ${listen} }]
---
apiVersion: apps/v1
kind: StatefulSet
${metadata}
spec:
  serviceName: ${name}
  replicas: 1
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      # The group of the image's user, which must write to the volume.
      securityContext: { fsGroup: 3000 }
      containers:
        - name: controller
          image: ${image}
          command: [sh, mqcontroller, -c, /etc/rocketmq/controller.conf]
          ports: [{ containerPort: ${listen} }]
          volumeMounts:
            - { name: conf, mountPath: /etc/rocketmq }
            - { name: data, mountPath: /home/rocketmq/controller }
      volumes: [{ name: conf, configMap: { name: ${name} } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
`;
}
