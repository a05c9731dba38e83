// The public API of `rocketmq-switchlab`: test clusters, and a client for them.
export { createClient } from './client.ts';
export { startCluster } from './start-cluster.ts';
export type {
  Account,
  Client,
  ClientOptions,
  Cluster,
  ConsumeOptions,
  Message,
  Messaging,
  ReceivedMessage,
  SendResult,
  Server,
  Settings,
  StartClusterOptions,
  SurvivalOptions,
  Work,
} from './types.ts';
