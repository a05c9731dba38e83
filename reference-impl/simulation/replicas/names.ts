export const clusterName = 'simulated';
export const brokerName = 'broker';
export const namesrvAddress = 'namesrv:9876';
export const topic = 'TopicA';
export const queueCount = 3;
/** Segments are small so that one schedule fills many of them. */
export const segmentBytes = 8192;
