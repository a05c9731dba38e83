import { type AdminCommand, requiredOptionValue } from '../command.ts';
import { requiredOption } from '../options.ts';
import { deleteTopicOfCluster } from '../topic-deletion.ts';

/** Deletes a topic from all masters of the cluster (request 215), and then from every NameServer (216). */
export const deleteTopic: AdminCommand = {
  name: 'deleteTopic',
  description: 'Delete topic from broker and NameServer.',
  javaClass: 'DeleteTopicSubCommand',
  releases: ['old', 'new'],
  options: () => [
    requiredOption('t', 'topic', 'topic name'),
    requiredOption('c', 'clusterName', 'delete topic from which cluster'),
  ],
  run: (context) => deleteTopicOfCluster(context, requiredOptionValue(context, 't'), requiredOptionValue(context, 'c')),
};
