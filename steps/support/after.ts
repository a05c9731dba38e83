// The step options that many steps share. `--dry-run` and every run refuse a scenario that does not meet them.
import { controllerMode, failoverModes, prerequisites, subjects } from '../../tools/lab/settings/step-traits.ts';
import { declares, type StepOption } from './traits.ts';

/**
 * Declares what must precede the step. A running cluster is implied.
 * @param needs the text of a step, or what a step `gives`
 */
export function after(...needs: readonly string[]): StepOption {
  return declares({ needs });
}

export const afterLostMaster = after(prerequisites.lostMaster);
export const afterFault = after(prerequisites.brokerFault);
export const afterDisturbance = after(prerequisites.disturbance);
export const afterTraffic = after(prerequisites.traffic);
export const whileProducing = after(prerequisites.traffic, prerequisites.producing);
export const startsProducer = declares({ gives: [prerequisites.producing] }, afterTraffic);
export const givesMessages = declares({ gives: [prerequisites.messages] });
export const afterMessages = after(prerequisites.messages);
export const stopsProducers = declares({ ends: [prerequisites.producing] });

/** The option for steps that change settings: configuration files are written when the cluster starts. */
export const beforeCluster = declares({ place: 'before the start' });
export const anywhere = declares({ place: 'anywhere' });

export const inControllerMode = declares({ modes: controllerMode });
export const withFailover = declares({ modes: failoverModes });
export const withControllers = declares({ least: { controller: 1 } });

export const ofBrokers = declares({ subjects: subjects.broker });
export const ofReplicas = declares({ subjects: subjects.replicas });
export const ofOneReplica = declares({ subjects: subjects.oneReplica });
export const ofSlaves = declares({ subjects: subjects.slaves });
