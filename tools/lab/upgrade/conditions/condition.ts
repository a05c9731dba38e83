import { z } from 'zod';
import { t } from '../../../base/text/language.ts';

/** The conditions that plans can use, each with its meaning for the members of a step. */
export const conditionMeanings = () =>
  ({
    serves: t`every server in this step responds`,
    stopped: t`every server in this step has exited`,
    'does not serve': t`every server in this step has exited on its own, or does not respond`,
    online: t`every NameServer lists the master and every running slave`,
    'not online': t`no NameServer lists a broker of the group`,
    'another serves': t`another server of the same kind responds`,
    'writes forbidden': t`no NameServer has a writable queue of the group in its routes`,
    'routes refreshed': t`writes have been forbidden for 30 s, so that producers have refreshed their routes`,
    'not written': t`the master's commit log has not grown for a while`,
    acknowledged: t`the group acknowledges new messages`,
    'nothing pending': t`the master holds no delayed message, retry, timer message or open transaction`,
    drained: t`consumers have read every message of the group`,
    aligned: t`the commit logs of all replicas end at the same offset`,
    'not aligned': t`the commit logs of the replicas end at different offsets`,
    'caught up': t`every running slave has the messages that its master had a moment ago`,
    'offsets copied': t`every running slave has the consumer offsets that its master had a moment ago`,
    'read from slaves': t`every running slave serves consumers`,
    elected: t`the controllers report a broker in this step as master`,
    'master elected': t`the controllers report a master for the group`,
    'in the SyncStateSet': t`every broker in this step is in the SyncStateSet`,
    led: t`the controllers have a leader, and every running controller knows it`,
    'led by it': t`a controller in this step is the leader`,
    'group unknown': t`the controllers list no broker of the group`,
    'topics known': t`every broker in this step has the topics and consumer groups`,
    'queues built': t`every broker in this step has built its queues from its commit log`,
    'log empty': t`the commit logs in this step are empty`,
    'data in DLedger form': t`every store in this step has its messages in a DLedger log`,
    'no DLedger data': t`no store in this step has messages in a DLedger log`,
    'no learner': t`no broker in this step is a learner, with asyncLearner=true (the first broker of a group to start becomes master)`,
    'accounts accepted': t`every broker in this step accepts the accounts of plain_acl.yml, including the added ones`,
    'no epoch file': t`no store in this step has an epoch file or its backup`,
  }) as const;

export type Condition = keyof ReturnType<typeof conditionMeanings>;

export const conditionSchema = z.enum(Object.keys(conditionMeanings()) as [Condition, ...Condition[]]);
