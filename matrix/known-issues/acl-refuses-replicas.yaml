title: With aclEnable, a broker refuses its replicas even if they are on the allow list, so they get no topics, groups or offsets.
harm: stopped
always: true
role: broker
hits:
  modes: [fixed-roles, dledger]
  settings:
    aclEnable: true
affected: '>=4.4.0 <=4.5.0'
seen: []
fixed: 4.5.1
source:
  - org.apache.rocketmq.acl.plain.PlainAccessValidator#parse (accepts a request without header fields since 4.5.1)
avoid: null
cause: >-
  The requests that a replica sends to copy metadata have no header fields. The broker rejects them before it consults the allow list.
references: [https://github.com/apache/rocketmq/issues/1147, https://github.com/apache/rocketmq/issues/1143]
note: Found in the source; not observed on a release.
