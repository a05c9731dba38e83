// The options that many step definitions share. Each declares a requirement or an effect of a step. `--dry-run` and
// every run refuse a scenario that does not meet the requirements.
import {
  controllerModeOnly,
  failoverModes,
  prerequisites,
  subjectKindSets,
} from '../../tools/lab/settings/step-traits.ts';
import { declares, type StepOption } from './traits.ts';

/**
 * Returns a step option that declares what must come earlier in the scenario. A running cluster is always implied.
 * @param needs each is the text of an earlier step, or a prerequisite that an earlier step lists in its `gives` trait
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
export const producesMessages = declares({ gives: [prerequisites.messages] });
export const afterMessages = after(prerequisites.messages);
export const stopsProducers = declares({ ends: [prerequisites.producing] });

/**
 * The option for steps that change settings. Such a step must come before the cluster starts, because the configuration
 * files are written then.
 */
export const beforeCluster = declares({ place: 'before the start' });
export const allowedAnywhere = declares({ place: 'anywhere' });

export const inControllerMode = declares({ modes: controllerModeOnly });
export const needsFailoverMode = declares({ modes: failoverModes });
export const needsControllers = declares({ least: { controller: 1 } });

export const appliesToBrokers = declares({ subjects: subjectKindSets.broker });
export const appliesToReplicas = declares({ subjects: subjectKindSets.replicas });
export const appliesToOneReplica = declares({ subjects: subjectKindSets.oneReplica });
export const appliesToSlaves = declares({ subjects: subjectKindSets.slaves });
