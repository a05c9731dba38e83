export const clusterName = 'simulated';
export const brokerName = 'broker';
export const namesrvAddress = 'namesrv:9876';
export const topic = 'TopicA';
export const queueCount = 3;
/** The size of a commit log segment. It is small, so that one simulated run fills many segments. */
export const segmentBytes = 8192;
