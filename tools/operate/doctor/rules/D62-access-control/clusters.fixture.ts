import {
  broker,
  type RuleTestCase,
  controller,
  type Facts,
  file,
  type Keys,
  brokerFileOfText,
  usualCluster,
} from '../../testing/cluster.fixture.ts';

const pair = (keys: Keys, facts: Facts = {}) => [controller(), broker(0, keys, facts), broker(1, keys, facts)];
const providers = {
  authenticationMetadataProvider:
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
  authorizationMetadataProvider: 'org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider',
};
const both = {
  innerClientAuthenticationCredentials: '{"accessKey":"brokers","secretKey":"not-so-secret"}',
  authenticationEnabled: true,
  authorizationEnabled: true,
  authenticationWhitelist: 1008,
  authorizationWhitelist: 1008,
};
const { innerClientAuthenticationCredentials } = both;
const protectedPair = pair({ aclEnable: true, ...both, ...providers });

const firstUser = `authenticationMetadataProvider=${providers.authenticationMetadataProvider}
initAuthenticationUser={"username":"operator","password":"not-so-secret"}`;

const proxy = (keys: Keys) => file('rmq-proxy.json', 'proxy', { rocketMQClusterName: 'production', ...keys });

export const cases: readonly RuleTestCase[] = [
  { finds: ['D62/gone'], bad: pair({ aclEnable: true }), nearMiss: protectedPair },
  {
    finds: ['D62/gone-from-proxy'],
    bad: [...usualCluster, proxy({ enableACL: true })],
    nearMiss: [...usualCluster, proxy({ enableACL: true, authenticationEnabled: true })],
  },
  { finds: ['D62/ends'], bad: pair({ aclEnable: true }, { version: '5.3.2', assumed: true }), nearMiss: protectedPair },
  {
    finds: ['D62/too-early'],
    bad: pair({ authenticationEnabled: true }, { version: '5.2.0', assumed: true }),
    nearMiss: pair({ aclEnable: false }, { version: '5.2.0', assumed: true }),
  },
  {
    finds: ['D62/known-secret'],
    bad: pair({ ...both, ...providers, initAuthenticationUser: '{"username":"operator","password":"12345678"}' }),
    nearMiss: protectedPair,
  },
  { finds: ['D62/no-provider'], bad: pair(both), nearMiss: protectedPair },
  {
    finds: ['D62/no-provider'],
    bad: pair({ innerClientAuthenticationCredentials }),
    nearMiss: pair({ innerClientAuthenticationCredentials, ...providers }),
  },
  {
    finds: ['D62/put-out'],
    bad: [brokerFileOfText(`${firstUser}\n#authenticationEnabled=true`)],
    nearMiss: [brokerFileOfText(`${firstUser}\n#authenticationEnabled=false`)],
  },
  {
    finds: ['D62/unchecked-names'],
    bad: pair({ ...providers, authorizationEnabled: true }),
    nearMiss: protectedPair,
  },
];
