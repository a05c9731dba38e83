title: If another group's master takes the address of a slave's master, the slave truncates its log to the stranger's, and can then be elected.
harm: lost
breaks: [CTL-BRK-14]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#connectMaster (dials the last known HA address again; read in 5.0.0 and 5.3.3)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#sendHandshakeHeader (neither side of the handshake names a cluster or a group)
  - org.apache.rocketmq.store.ha.autoswitch.EpochFileCache#findConsistentPoint (matches epochs by their number and start offset alone)
avoid:
  text: >-
    If brokers can get each other's IP addresses, as pods can, give the brokers of each group ports that no other group uses. A stranger
    then does not listen where the slave dials.
cause: >-
  A slave that has lost its connection dials its master's last HA address every 5 s, until it learns of another master. The handshake does not
  say to which group either side belongs. Every group's log begins with epoch 1 at offset 0, so the slave finds an epoch in common with any
  broker that answers, and truncates its log to the end of that epoch there. It also replaces its topics with
  the stranger's. The controllers still count it as in sync.
analysis:
  history:
    - A is master, and B is its slave. Both have every acknowledged message.
    - A is killed. B is not elected yet, because the controllers are down or it cannot reach them.
    - The master of another group starts at the address of A. B connects to it, and truncates its log.
    - B is elected, because it is still in the SyncStateSet. When A returns, it truncates its log to match.
  fixLimits: >-
    The handshake has no field for a group, so a fix needs a new frame or a request beside it. The reference server
    [asks the broker at the address](../development/protocol.md#identifying-the-master).
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAClient.java]
searched: 2027-01-04
proof:
  scenario: stranger-at-master-address
shows:
  - scenarios: [stranger-at-master-address]
    steps: [no acknowledged message is lost]
    loses:
      emptiesQueues: true
      traits: [former-master]
    failure:
      - { kind: violation, check: [no-acknowledged-loss, one-master-per-epoch, given-out-stays] }
note: >-
  On 5.3.3, the source refuses a truncation in the middle of a message. The loss then needs a stranger whose log is empty, as in the scenario, or
  ends where a message of the slave ends. On 5.5.1, two masters with different ports exchanged their IP addresses without a loss, which
  is a single observation.
audit:
  leavesDamage: true
ownServer: Asks who is at the address before it truncates or copies (reference-impl/broker/role/master-identity.ts).
