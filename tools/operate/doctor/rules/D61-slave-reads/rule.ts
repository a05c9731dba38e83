import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedSlave } from '../../../../model/deployment/fixed-roles.ts';
import { isDeployed } from '../../analysis/is-deployed.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const key = 'slaveReadEnable';

/**
 * Whether to warn that a slave serves no reads. The warning is given only if the user named the release of a real
 * deployment, because many users have slaves only for replication.
 */
function shouldWarnAboutReads(broker: ConfFile): boolean {
  return (broker.facts.versionGiven || broker.facts.from !== undefined) && isDeployed(broker);
}

function findProblems(slave: ConfFile, { replicas }: ConfiguredGroup): Diagnostic[] {
  if (slave.release === 'old' || slave.flag(key)) return [];
  // Look for a possible master that has the setting. In controller mode, any replica may be the master.
  const master = replicas.find((broker) => !isFixedSlave(broker) && broker.flag(key));
  if (master !== undefined)
    return [diagnosticAt('half', slave, key, `${key} is not set here, but ${key} = true in ${master.path}`)];
  if (inControllerMode(slave) || !shouldWarnAboutReads(slave)) return [];
  const text = slave.given(key) === undefined ? `${key} is not set and defaults to false` : `${key} = false`;
  return [diagnosticAt('refuses', slave, key, `${text}; from 5.0 on, such a slave serves no messages`)];
}

const reason = 'From 5.0.0 on, a slave without this setting refuses every pull request. In 4.9, it serves them.';

export const rule: Rule = {
  title: 'Consumers can read from the slaves that they are redirected to',
  cases: {
    refuses: {
      severity: 'warning',
      harm: 'advice',
      finds: 'a fixed-role slave without slaveReadEnable from 5.0 on',
      consequence:
        'While the master is down, consumers get "system busy" from the slave instead of messages. In 4.9, they get messages.',
      remedy: markAdviceFromSource('Set slaveReadEnable = true on master and slave, before an upgrade from 4.x.'),
      reason,
      proof: { scenario: 'fixed-slave-serves' },
    },
    half: {
      severity: 'error',
      finds: 'slaveReadEnable on the master and not on its slave, from 5.0 on',
      consequence:
        'The master redirects consumers that are far behind to the slave, and the slave refuses them with "system busy".',
      remedy: markAdviceFromSource('Set slaveReadEnable = true on the slave too.'),
      reason,
      proof: { scenario: 'fixed-slave-serves' },
    },
  },
  check: ({ groups }) =>
    groups.flatMap((group) =>
      group.replicas
        .filter((broker) => isFixedSlave(broker) || inControllerMode(broker))
        .flatMap((slave) => findProblems(slave, group)),
    ),
};
