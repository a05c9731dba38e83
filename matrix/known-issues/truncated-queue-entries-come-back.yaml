title: Consume queue entries of truncated messages reappear after a restart, and hide acknowledged messages of the next master.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10, CTL-REG-18]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ConsumeQueue#truncateDirtyLogicFiles (moves positions in memory only; read in 5.5.1)
  - org.apache.rocketmq.store.ConsumeQueue#recover (accepts every entry that it finds)
avoid: null
cause: >-
  Truncation leaves the removed entries in the file. If the broker restarts before new entries overwrite them, recovery adds them to the
  queue again. They point into what is now other data, and hide the new messages with the same queue offsets. In a quiet queue, that
  restart can be much later. A second truncation also brings them back, without a restart.
  A former master has such entries after a clean stop with unconfirmed messages, which recovery dispatches, and
  after an unclean election.
analysis:
  history:
    - A is master, and confirms messages that B does not have. A fails, and B is elected and acknowledges others at the same offsets.
    - A returns, truncates its log and its queues, and copies B's messages. The removed entries stay in the queue files.
    - A is killed before it dispatches the copied messages. Recovery finds the old entries, and skips the messages that they overlap.
    - A rejoins the SyncStateSet, and is elected later. Its log is complete, but its queues lack messages that B acknowledged.
  fixLimits: The recorded runs used earlier rules, which wrote the zeros through the mapping instead of the file channel.
references: [https://github.com/apache/rocketmq/issues/495, https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ConsumeQueue.java]
proof:
  scenario: killed-before-queues-are-rewritten
shows:
  # The old master's queues are wrong from the point at which the second master took over.
  - scenarios: [killed-before-queues-are-rewritten]
    steps: [only messages of the first master are lost]
    loses: &secondMaster
      traits: [in-log]
      acknowledged: &later { from: 'Begin to change to master.*new Epoch:(?!1\b)', to: 'Begin to change to slave|$' }
    failure: &wrongQueues
      - { kind: violation, check: [no-acknowledged-loss, one-value-per-place, order-within-queue, contents, exactly-once] }
      # An entry that points into other data can yield a record without a topic or key.
      - { kind: violation, check: [nothing-invented], fields: { key: '' } }
  - scenarios: [killed-after-truncation]
    steps: [no acknowledged message is lost]
    loses: *secondMaster
    failure: *wrongQueues
    sometimes: true
  - scenarios: [quiet-queue-after-truncation]
    steps: [delivers the direct messages]
    loses: { acknowledged: *later }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  # A former master restarts after a truncation, and leads. A queue then ends with entries that cannot be read.
  - scenarios: [unclean-election-live]
    log: 'truncate dirty files to \d+\n(?!.*no need to truncate)[^]*load consume queue[^]*Change ha to master success'
    failure:
      - { kind: timeout, fields: { lastError: BODY_MALFORMED } }
    sometimes: true
  - log: 'truncate dirty files to[^]*truncate dirty files to'
    failure:
      - { kind: violation, check: [replica-queues], id: [gap, extra], fields: { topics: WorkloadQuiet, after: '(?!.*(queues|log) (missing|older)).*' } }
  - log: 'truncate dirty files to[^]*load consume queue'
    failure:
      - kind: violation
        check: [replica-queues]
        id: [gap, extra, differs]
        fields: { topics: WorkloadQuiet, after: '(?!.*(queues|log) (missing|older)).*(killed|terminated|power-loss).*' }
  # A restart or a second truncation scans the queue's file again. In a busy queue, new entries have usually replaced the old ones by then.
  - in: search
    failure: [{ check: [replica-queues], id: [gap, extra, differs], fields: { topics: WorkloadQuiet } }, { check: [replica-queues], id: [extra] }]
    logs: ['(The log is truncated|The power loss reverts \S+/commitlog/)[^]*(The log is truncated|load consume queue)']
    ofDamaged: true
  - in: search
    failure: [{ check: [replica-queues, contents, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The log is truncated[^]*?(The log is truncated|load consume queue)[^]*?(Build +consume queue repeatedly|logic queue order maybe wrong)']
  # With the transient store pool, new messages are unreadable in a file that was full before the truncation.
  - in: search
    failure: [{ check: [contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The log is truncated[^]*selectMappedBuffer request pos invalid.*size: 4,']
    serverSettings: { transientStorePoolEnable: 'true' }
note: >-
  The scenario quiet-queue-after-truncation needs neither an unclean election nor a failpoint. The range covers controller mode only, but
  the report from 2018 shows the same entries returning after two crashes of one broker.
audit:
  leavesDamage: true
