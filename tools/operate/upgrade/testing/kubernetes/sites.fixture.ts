import path from 'node:path';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { casesFolder } from '../cases.fixture.ts';
import { printedFolder } from '../stand-ins/execution.fixture.ts';
import type { Sample } from '../stand-ins/samples.fixture.ts';
import { kubernetes } from './cluster.fixture.ts';
import { controlPlaneTools } from './control-plane.fixture.ts';

/** The options of a test that uses one of these sites. */
export const onControlPlane = { skip: await skipWithout(...controlPlaneTools) };

const inCases = (name: string) => path.join(casesFolder, name);

/** Three brokers in StatefulSets, with their configurations in a ConfigMap. */
export const withFixedRoles: Sample = {
  files: inCases('pods-with-fixed-roles'),
  setUp: kubernetes('rocketmq.yaml'),
  asked: ['.', '--plan', 'fixed-roles'],
};

/** Two groups managed by the RocketMQ operator. */
export const withOperator: Sample = {
  files: inCases('operator'),
  setUp: kubernetes('cluster.yaml'),
  asked: ['.', '--plan', 'fixed-roles', ...operatorImages('4.9.7', 'nameserver', 'broker')],
};

/** One group in controller mode, managed by the RocketMQ operator. */
export const operatorInControllerMode: Sample = {
  files: inCases('operator-controllers'),
  setUp: kubernetes('cluster.yaml'),
  asked: ['.', '--plan', 'elected-roles', ...operatorImages('5.1.4', 'nameserver', 'controller', 'broker')],
  releases: ['5.1.4', '5.3.3'],
};

/** Two NameServers, three controllers and two brokers, each role in one StatefulSet. */
export const inControllerMode: Sample = {
  files: inCases('elected-pods'),
  setUp: kubernetes('rocketmq.yaml'),
  asked: ['.', '--plan', 'elected-roles'],
  releases: ['5.1.4', '5.5.1'],
};

/** The same with `minInSyncReplicas=2`, and with `RollingUpdate` in the manifest. */
export const withRollingUpdates: Sample = { ...inControllerMode, files: inCases('elected-pods-minimum-two') };

/** Three brokers that share a StatefulSet and a configuration, which the upgrade changes. */
export const inOneSet: Sample = {
  files: inCases('pods-in-one-set'),
  setUp: kubernetes('mq.yaml'),
  asked: ['.', '--plan', 'elected-roles'],
  releases: ['5.3.3', '5.5.0'],
};

/** A master and a slave whose StatefulSets delete their claims when they are scaled down. */
export const deletingClaims: Sample = {
  files: inCases('pods-deleting-claims'),
  setUp: kubernetes('mq.yaml'),
  asked: ['.', '--plan', 'fixed-roles'],
  lastingEdit: ['whenScaled: Delete', 'whenScaled: Retain'],
};

const controllers = ['c0', 'c1', 'c2'];

/** The same, migrating to controller mode with the manifests that `rehearse` writes for the new controllers. */
export const intoControllerMode: Sample = {
  ...deletingClaims,
  setUp: kubernetes(
    'mq.yaml',
    ...controllers.map((name) => `${printedFolder}/new-controllers/${name}/controller.yaml`),
  ),
  asked: ['.', '--goal', 'controller-mode', '--controllers', controllers.join(',')],
  sendsDelayed: true,
};

/** A DLedger group in one StatefulSet, with an image of the user's own. */
export const withDledger: Sample = {
  files: inCases('dledger-pods'),
  setUp: kubernetes('mq.yaml'),
  asked: [
    '.',
    '--plan',
    'dledger-one-by-one',
    '--image',
    'example/rocketmq-broker:4.9.4=example/rocketmq-broker:5.3.3',
  ],
  releases: ['4.9.4', '5.3.3'],
};

function operatorImages(from: string, ...programs: readonly string[]): string[] {
  const image = (program: string, release: string) =>
    `apacherocketmq/rocketmq-${program}:${release}-alpine-operator-0.4.0`;
  return ['--image', ...programs.map((program) => `${image(program, from)}=${image(program, '5.3.3')}`)];
}
