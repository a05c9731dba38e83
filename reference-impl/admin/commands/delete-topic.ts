import { type AdminCommand, requiredValue } from '../command.ts';
import { requiredOption } from '../options.ts';
import { deleteTopicOfCluster } from '../topic-deletion.ts';

/** Sends request 215 to all masters of the cluster, then 216 to every NameServer. */
export const deleteTopic: AdminCommand = {
  name: 'deleteTopic',
  description: 'Delete topic from broker and NameServer.',
  javaClass: 'DeleteTopicSubCommand',
  releases: ['old', 'new'],
  options: () => [
    requiredOption('t', 'topic', 'topic name'),
    requiredOption('c', 'clusterName', 'delete topic from which cluster'),
  ],
  run: (context) => deleteTopicOfCluster(context, requiredValue(context, 't'), requiredValue(context, 'c')),
};
