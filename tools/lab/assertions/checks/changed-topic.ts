/** The topic that the audit creates and changes as an operator would. Some checks send to a queue of it. */
export const changedTopicName = 'SwitchlabChanged';
