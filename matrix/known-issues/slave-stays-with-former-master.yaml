title: After an election, a slave can stay connected to the former master for days, and is never in sync with the new one.
harm: stopped
role: broker
hits:
  modes: [controller]
  replicas: 3
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#changeToSlave (forgets the HA address and waits for that of the next registration; the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.namesrv.routeinfo.RouteInfoManager#registerBroker (answers with the HA address of the master that it lists)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient.HAClientReader#processReadResult (logs what it cannot read, and keeps the connection)
avoid:
  text: Run getSyncStateSet after each election, and restart any slave that is not in the set.
cause: >-
  A slave gets its master's HA address from the NameServer when it registers. If the new master has not registered yet, the slave gets
  the address of the former master, which accepts connections even as a slave. The new master never learns of the slave. If the former
  master truncates its log meanwhile, it announces data with a negative length. The slave logs a NegativeArraySizeException each time,
  and keeps the connection until it has received 4 MiB. If the former master hangs, the slave waits for its handshake without a timeout.
analysis:
  history:
    - A is master, and B and C are its slaves. The controllers elect B.
    - C registers with a NameServer that still lists A as master, and gets the replication address of A.
    - C connects to A, and never joins the SyncStateSet of B. With `minInSyncReplicas=2`, B refuses every send while A is away.
  reproduction: |-
    The scenario depends on timing. The [measured failovers](../measurements.md#failovers) show the effect on three replicas with default timeouts.
    The stall also occurs on plain 5.5.1 processes without the lab. A paused master's kernel accepts connections, so the slave stays with it
    for the whole pause. If connection attempts time out, as behind a real partition, a later registration gives the slave the new address
    after about a minute. The lab's proxy accepts connections for a disconnected master, and so prolongs that case.
    `registerNameServerPeriod=10000` shortened the stall on 5.3.3. That is a single observation, which no command repeats.

    The slave's log can also diverge meanwhile. After `electMaster` under traffic on 5.3.3, C can keep an unacknowledged message that A
    has truncated, and go on copying from A. Its log then has the master's length, but lacks an acknowledged message and the new
    epoch. Equal offsets therefore do not show that such a slave is in sync.
  fixLimits: >-
    The handshake still has no timeout, and a slave still accepts connections from other slaves.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.java]
searched: 2026-12-30
proof:
  scenario: slave-returns-during-partition
shows:
  # A broker accepts a replication connection while it is a slave.
  - scenarios: [slave-returns-during-partition]
    steps: [every replica is in the SyncStateSet]
    log: &accepted 'Change ha to slave success(?:(?!Change ha to master success)[^])*HAService receive new connection'
    failure:
      - { kind: timeout, id: [in-sync-state-set] }
  - log: *accepted
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
  - in: search
    failure: [{ check: [recovery], id: [sync-state-set] }, { check: [replica-log], id: [behind] }]
    logs: ['Begin to change to slave(?:(?!Change ha to master success)[^])*HAService receive new connection']
  # The slave copies a tail that the former master has not truncated yet.
  - in: search
    failure: [{ check: [replica-log], id: [differs, extra] }]
    logs: ['Begin to change to slave(?:(?!Change ha to master success)[^])*Receive slave handshake']
    checksBack: 1
  # The slave is given the former master's address again, and waits for a handshake for as long as that master is silent.
  - in: search
    failure: [{ check: [rejoin, write-progress] }]
    logs: ['update master ha address, OLD: (\S+) NEW: null(?:(?!Receive handshake)[^])*?connect to master \1\n.*change state to HANDSHAKE(?![^]*Receive handshake)']
    checksBack: 1
