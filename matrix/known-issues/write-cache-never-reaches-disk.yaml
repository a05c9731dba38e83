title: With transientStorePoolEnable, a master acknowledges messages but delivers none of them, and loses them when it stops.
harm: lost
always: true
role: broker
hits:
  modes: [fixed-roles, single]
  settings:
    transientStorePoolEnable: true
affected: '5.1.0'
seen: []
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.TransientStorePool#isRealCommit (initially false in 5.1.0, and only controller mode changes it; true since 5.1.1)
  - org.apache.rocketmq.store.logfile.DefaultMappedFile#commit
avoid:
  text: Set transientStorePoolEnable=false.
  settings: { transientStorePoolEnable: false }
  fromSource: true
cause: >-
  The pool has a switch for controller-mode slaves, which have no buffers to copy to their files. The switch is off by default, so a
  master outside controller mode treats its buffers as written and never copies them to the files.
upstream: 6283
references: [https://github.com/apache/rocketmq/issues/6283]
requirement: CTL-REG-44
proof:
  scenario: store-pool-fixed-role
shows:
  # The dispatcher reads zeros where the first message should be.
  - scenarios: [store-pool-fixed-role]
    steps: [with traffic]
    log: 'illegal magic code 0x0\s[^]*dispatch message to consume queue error, COMMITLOG OFFSET: 0\s'
    failure:
      - { kind: timeout, id: [acknowledged-delivered] }
