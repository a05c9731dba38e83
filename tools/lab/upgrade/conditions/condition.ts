import { z } from 'zod';

/** The conditions that plans can use, each with its meaning for the members of a step. */
export const conditionMeanings = {
  serves: 'every server in this step responds',
  stopped: 'every server in this step has exited',
  'does not serve': 'every server in this step has exited on its own, or does not respond',
  online: 'every NameServer lists the master and every running slave',
  'not online': 'no NameServer lists a broker of the group',
  'another serves': 'another server of the same kind responds',
  'writes forbidden': 'no NameServer has a writable queue of the group in its routes',
  'not written': "the master's commit log has not grown for a while",
  acknowledged: 'the group acknowledges new messages',
  'nothing pending': 'the master holds no delayed message, retry, timer message or open transaction',
  drained: 'consumers have read every message of the group',
  aligned: 'the commit logs of all replicas end at the same offset',
  'not aligned': 'the commit logs of the replicas end at different offsets',
  'caught up': 'every running slave has the messages that its master had a moment ago',
  'offsets copied': 'every running slave has the consumer offsets that its master had a moment ago',
  'read from slaves': 'every running slave serves consumers',
  elected: 'the controllers report a broker in this step as master',
  'master elected': 'the controllers report a master for the group',
  'in the SyncStateSet': 'every broker in this step is in the SyncStateSet',
  led: 'the controllers have a leader, and every running controller knows it',
  'led by it': 'a controller in this step is the leader',
  'group unknown': 'the controllers list no broker of the group',
  'topics known': 'every broker in this step has the topics and consumer groups',
  'log empty': 'the commit logs in this step are empty',
  'data in DLedger form': 'every store in this step has its messages in a DLedger log',
  'no DLedger data': 'no store in this step has messages in a DLedger log',
  'no learner':
    'no broker in this step is a learner, with asyncLearner=true (the first broker of a group to start becomes master)',
  'accounts accepted': 'every broker in this step accepts the accounts of plain_acl.yml, including the added ones',
  'no epoch file': 'no store in this step has an epoch file or its backup',
} as const;

export type Condition = keyof typeof conditionMeanings;

export const conditionSchema = z.enum(Object.keys(conditionMeanings) as [Condition, ...Condition[]]);
