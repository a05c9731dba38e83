import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { inControllerMode } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { isApacheImage, releaseOfImage } from '../../../../model/deployment/platforms/image.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

function brokers(broker: ConfFile): Diagnostic[] {
  const { workload, within } = broker.facts;
  if (workload?.kind !== 'operator') return [];
  const name = within ?? broker.path;
  const { replaced = [] } = workload.pods!;
  const [first] = replaced;
  const keys = [...new Set(replaced.map(({ key }) => key))].join(' and ');
  const text = `${keys} in ${name} ${replaced.length === 1 ? 'has' : 'have'} no effect`;
  const others = roles(broker, name, workload);
  if (first === undefined) return others;
  const isAddress = replaced.some(({ key }) => key === 'brokerIP1');
  return [
    ...others,
    { case: isAddress ? 'address' : 'names', file: { path: first.path ?? broker.path }, line: first.line, text },
  ];
}

function roles(broker: ConfFile, name: string, workload: Workload): Diagnostic[] {
  if (inControllerMode(broker)) {
    if (workload.replicas > 1) return [];
    return [diagnosticAt('alone', broker, 'enableControllerMode', 'clusterMode: CONTROLLER without replicaPerGroup')];
  }
  const role = broker.given('brokerRole')?.value.trim();
  const isReplica = broker.number('brokerId') > 0;
  if (!isReplica && role === 'SLAVE')
    return [diagnosticAt('slave', broker, 'brokerRole', `brokerRole = SLAVE in ${name}`)];
  if (!isReplica || role !== undefined) return [];
  return [diagnosticAt('role', broker, 'brokerRole', `the Broker has replicas, but ${name} has no brokerRole`)];
}

/**
 * Checks the number of controllers. It comes from the resource's `size`, since the operator generates the peer list.
 */
function controllers({ kind, role, replicas, pods }: Workload): Diagnostic[] {
  if (kind !== 'operator' || role !== 'controller' || (replicas % 2 === 1 && replicas > 1)) return [];
  const failures = Math.floor((replicas - 1) / 2);
  const text = `the controllers have size: ${replicas}, so ${failures === 0 ? 'none' : `only ${failures}`} of them may fail`;
  const { path, line } = pods!.size;
  return [{ case: replicas === 1 ? 'single' : 'even', file: { path }, line, text }];
}

/**
 * Reports an operator resource that uses Apache's plain image. The operator sets no command, so the image must start
 * the server itself.
 */
function images({ kind, role, name, pods, imageAt }: Workload): Diagnostic[] {
  const image = pods?.image ?? '';
  if (kind !== 'operator' || imageAt === undefined || !isApacheImage(image)) return [];
  const { path, line } = imageAt;
  const script = `./build-${role}-image.sh ${releaseOfImage(image) ?? '<release>'}`;
  const remedy = `Use an image that is built for the operator, or build one with ${script} in images/${role}/alpine of the operator's repository.`;
  return [
    {
      case: 'image',
      file: { path },
      line,
      text: `the operator resource "${name}" uses the image ${image}, which does not start a server by itself`,
      remedy,
    },
  ];
}

const proof = 'the operator runs only in Kubernetes';
const link = 'https://github.com/apache/rocketmq-operator/blob/master/images/broker/alpine/brokerGenConfig.sh';

export const rule: Rule = {
  title: 'The RocketMQ operator creates groups that survive a failure',
  cases: {
    role: {
      severity: 'error',
      finds: 'a Broker resource with replicas, whose broker-common.conf has no brokerRole',
      consequence:
        'The operator makes a replica a slave by changing this line. Without the line, each replica starts as a second master with the same name.',
      remedy: markAdviceFromSource(
        'Set brokerRole=ASYNC_MASTER, or SYNC_MASTER. The operator writes SLAVE for replicas.',
      ),
      link,
      proof,
      leadsTo: ['D8', 'D60'],
    },
    slave: {
      severity: 'error',
      finds: 'a Broker resource whose broker-common.conf has brokerRole=SLAVE',
      consequence: 'The line also applies to the master, which exits at start with code 253.',
      remedy: markAdviceFromSource(
        'Set brokerRole=ASYNC_MASTER, or SYNC_MASTER. The operator writes SLAVE for replicas.',
      ),
      link,
      proof,
      leadsTo: ['D8', 'D60'],
    },
    names: {
      severity: 'warning',
      harm: 'misled',
      finds: 'a broker name or id in broker-common.conf',
      consequence:
        "The operator names the cluster after the Broker resource's metadata.name, and each group after that name plus a number.",
      remedy: 'Check with mqadmin clusterList which names the brokers have, and remove the lines.',
      link,
      proof,
    },
    address: {
      severity: 'error',
      harm: 'misled',
      finds: 'brokerIP1 in broker-common.conf',
      consequence: "The operator replaces it with the pod's address, which clients outside Kubernetes cannot reach.",
      remedy:
        "For external clients, set hostNetwork: true in the Broker resource. The broker then announces its node's address.",
      link,
      proof,
    },
    alone: {
      severity: 'warning',
      finds: 'clusterMode: CONTROLLER with replicaPerGroup: 0',
      consequence: 'Each group has only one broker, so no other can be elected when it fails.',
      remedy: 'Set replicaPerGroup to 1 or 2.',
      reason: 'controllers elect a master among the replicas that are in sync',
      proof,
    },
    image: {
      severity: 'error',
      harm: 'start',
      finds: 'apache/rocketmq as the image in an operator resource',
      consequence:
        'The operator gives the container no command, and this image has no default command, so the pod exits immediately.',
      remedy: 'Use an image that is built for the operator.',
      link: 'https://github.com/apache/rocketmq-operator#broker-and-name-server-images',
      proof,
    },
    even: {
      severity: 'warning',
      finds: 'a Controller resource with an even size',
      consequence:
        'A majority is 2 out of 2 controllers, or 3 out of 4. Without a majority, a failed master is not replaced.',
      remedy: 'Set size: 3.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'failover-after-controller-loss' },
    },
    single: {
      severity: 'warning',
      finds: 'a Controller resource with size 1',
      consequence: 'While its pod is down, brokers keep working, but a failed master is not replaced.',
      remedy: 'Set size: 3.',
      requirement: 'CTL-DEP-06',
      proof: { scenario: 'traffic-without-controller' },
    },
  },
  check: (deployment) => [
    ...deployment.brokers.flatMap(brokers),
    ...deployment.workloads.flatMap(controllers),
    ...deployment.workloads.flatMap(images),
  ],
};
