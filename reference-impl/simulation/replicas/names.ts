export const clusterName = 'simulated';
export const brokerName = 'broker';
export const namesrvAddress = 'namesrv:9876';
export const topic = 'TopicA';
export const queueCount = 2;
