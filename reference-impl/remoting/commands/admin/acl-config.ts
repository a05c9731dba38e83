// ACL 1.0 account management on a broker with aclEnable, tools -> broker.
//   UPDATE_AND_CREATE_ACL_CONFIG (50)      ext accessKey!, secretKey!, whiteRemoteAddress, admin, defaultTopicPerm, defaultGroupPerm,
//                                          topicPerms and groupPerms (comma lists); omitted fields are unchanged
//   DELETE_ACL_CONFIG (51)                 ext accessKey!
//   GET_BROKER_CLUSTER_ACL_INFO (52)       response ext version (DataVersion), allAclFileVersion (release 4.9: per file), brokerName,
//                                          brokerAddr, clusterName
//   UPDATE_GLOBAL_WHITE_ADDRS_CONFIG (53)  ext globalWhiteAddrs! (comma list), aclFileFullPath?
// Source: CreateAccessConfigRequestHeader and related headers, 4.9.7 and 5.3.2.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const updateAndCreateAclConfig = defineCommand({
  code: RequestCode.UPDATE_AND_CREATE_ACL_CONFIG,
  request: {
    accessKey: 'string',
    secretKey: 'string',
    whiteRemoteAddress: 'string',
    defaultTopicPerm: 'string',
    defaultGroupPerm: 'string',
    topicPerms: 'string',
    groupPerms: 'string',
    admin: 'boolean',
  },
  response: {},
});

export const deleteAclConfig = defineCommand({
  code: RequestCode.DELETE_ACL_CONFIG,
  request: { accessKey: 'string' },
  response: {},
});

export const getBrokerClusterAclInfo = defineCommand({
  code: RequestCode.GET_BROKER_CLUSTER_ACL_INFO,
  request: {},
  response: {
    version: 'string',
    allAclFileVersion: 'string',
    brokerName: 'string',
    brokerAddr: 'string',
    clusterName: 'string',
  },
});

export const updateGlobalWhiteAddrsConfig = defineCommand({
  code: RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG,
  request: { globalWhiteAddrs: 'string', aclFileFullPath: 'string' },
  response: {},
});
