title: When two access rules match, the broader one can win, so a user can access a topic that the narrower rule denies.
harm: exposed
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    authorizationEnabled: true
affected: '>=5.3.0 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.auth.authorization.chain.AclAuthorizationHandler#comparePolicyEntries (changed after 5.3.3)
avoid:
  text: Write rules that do not overlap. Before an upgrade, review users whose overlapping rules have different decisions, because their permissions will change.
cause: The first matching rule decides. Up to 5.3.3, the shorter of two prefixes is sorted first, and between a full name and a prefix, their position in the list decides.
references: [https://github.com/apache/rocketmq/issues/9539]
note: The change is in the repository after 5.3.3, and in the release notes of 5.3.4.
