# What a known issue leaves in the logs of one broker, or what to check instead. The format is in tools/model/known-issues/traces.ts.

- issue: acting-master-drops-timers
  text: A broker could not forward a due timer message, and gave it up. The last line names the lost message.
  steps:
    - { mark: forwarding-failed }
    - { mark: timer-gave-up, withinSeconds: 5 }

- issue: checkpoint-ahead-of-queues
  text: >-
    Recovery after a crash began beyond the end of a consume queue. Consumers of this broker can miss messages. Deleted queue files
    leave the same lines.
  steps:
    - { mark: store-opened-after-crash }
    - { mark: queue-skips-several, withinSeconds: 600, unless: [store-opened, store-recovered, started] }

- issue: dledger-crash-hides-messages
  text: >-
    A DLedger broker cut its consume queues after a crash, and did not refill them. Compare the messages that it returns for the time
    before the crash with those of a replica that has not crashed.
  steps:
    - { mark: dledger-queues-cut-after-crash }
    - { mark: started, withinSeconds: 600, unless: [queues-refilled, store-opened] }

- issue: dledger-leader-reuses-queue-offsets
  text: >-
    A broker was leader right after its start, and a consume queue dropped an entry before the role change ended. If the other
    replicas log that too, no consumer gets the message, and copying a replica does not help.
  steps:
    - { mark: dledger-leads-since-start }
    - { mark: queue-drops, withinSeconds: 600, unless: [became-master, became-slave, store-opened] }

- issue: dledger-queues-keep-truncated-entries
  text: After a leader was killed, compare the messages that each replica returns for that time.

- issue: dledger-store-opens-empty
  text: A broker that had used DLedger started without it, and found no commit log. Consumers no longer get the messages in its DLedger folder.
  steps:
    - { mark: dledger-on }
    - { mark: dledger-off, unless: [dledger-off] }
    - { mark: store-opened-empty, withinSeconds: 600, unless: [dledger-on] }

- issue: empty-queue-file-hides-message
  text: Recovery found an empty queue file, and a queue later dropped an entry. If that queue had such a file, consumers of this broker miss a message.
  steps:
    - { mark: store-opened-after-crash }
    - { mark: queue-file-empty, unless: [store-opened] }
    - { mark: queue-drops-one, unless: [store-opened] }

- issue: half-written-message-survives-crash
  text: Recovery logs the same lines as after any other stop or crash. Look for a message without properties that was stored just before one.

- issue: idle-failover-mixes-epochs
  text: >-
    A new master did not record its epoch. That is harmless after an orderly failover. If the former master stored messages meanwhile,
    as in a network partition, the replicas now differ.
  steps:
    - { mark: became-master }
    - { mark: epoch-not-recorded, withinSeconds: 10, unless: [became-slave] }

- issue: learner-becomes-master
  text: A broker that started as a learner became master. Any messages that it had not copied by then are lost.
  steps:
    - { mark: learner-on }
    - { mark: became-master, unless: [learner-off] }

- issue: lone-master-acknowledges
  text: >-
    A master asked to drop its last slave, and the controllers did not respond. If they elected that slave, the messages that the master
    acknowledged meanwhile are lost.
  steps:
    - { mark: last-slave-dropped-unconfirmed, notAfter: { mark: all-ack-off, unless: all-ack-on } }

- issue: oversized-message-acknowledged
  text: >-
    The broker does not log the failed append. A later "Offset not matched" has other causes too. Check whether maxMessageSize allows
    messages as large as mappedFileSizeCommitLog.

- issue: pop-offset-overtakes-log
  text: Look for "Update slave consumer offset from master" while replication stalled, shortly before that slave was elected. No line names the messages.

- issue: pop-redelivery-dropped
  text: >-
    A broker could not write the redelivery of a POP message, which the line in pop.log names. The message is lost if the store also
    refused the next write, which is not logged. Check whether its consumer group got it later.
  steps:
    - { mark: redelivery-failed }

- issue: promoted-slave-reuses-queue-offsets
  text: A running slave was made master with updateBrokerConfig. Consumers can miss the messages that it stored before its next restart.
  steps:
    - { mark: role-update-requested }
    - { mark: role-setting-raised, withinSeconds: 5 }

- issue: reelected-master-sends-past-its-epoch
  text: The exception has two causes. With this one, `mqadmin haStatus` on the slave shows the current master.

- issue: replaced-master-skips-its-slaves
  text: >-
    The broker logs an ordinary change of role, and nothing about the send. A truncation or "master pushed offset not equal" can follow,
    but both have other causes too. Look up the messages that were acknowledged just after "Begin to change to slave".

- issue: restart-skips-first-unconfirmed-message
  text: During recovery, a consume queue skipped exactly one message. It is in the commit log, but consumers of this broker do not get it.
  steps:
    - { mark: store-opened }
    - { mark: queue-skips-one, withinSeconds: 600, unless: [store-recovered, started] }

- issue: resumed-epoch-loses-its-start
  text: A slave and its master have different start offsets for the same epoch. Check that the slave is back in the SyncStateSet.
  steps:
    - { mark: epoch-has-two-starts }

- issue: slave-stays-with-former-master
  text: >-
    A broker accepted a connection on its replication port soon after it became a slave. Unless that was a port probe, another slave is
    following it instead of the master. A slave that connected just before the role changed may leave no such trace, so also run
    getSyncStateSet.
  steps:
    - { mark: became-slave }
    - { mark: replica-connected, withinSeconds: 60, unless: [became-master, serves-slaves, store-opened] }

- issue: timer-messages-dropped-after-three-tries
  text: The timer gave up a due message. Each such line names a message that may never be delivered.
  steps:
    - { mark: timer-gave-up }

- issue: truncated-messages-come-back
  text: >-
    A broker truncated its log and crashed, and the log then had its former length again. Unless it had copied exactly that much,
    recovery restored the truncated messages. Compare the replicas.
  steps:
    - { mark: truncated }
    - { mark: store-opened-after-crash }
    - { mark: truncation-undone }

- issue: truncated-queue-entries-come-back
  text: >-
    A broker truncated its log, and a consume queue was later out of step. Consumers of this broker can miss messages. Recovery after a
    crash can leave the same lines.
  steps:
    - { mark: truncated }
    - { mark: queue-skips-or-drops }

- issue: waiting-sends-acknowledged-after-truncation
  text: >-
    A broker became a slave, truncated its log, and was master again within slaveTimeout. It may have acknowledged the truncated
    messages.
  within: { setting: slaveTimeout, defaultMs: 3000 }
  steps:
    # A broker that takes its first role has no waiting sends.
    - { mark: became-slave, notAfter: { mark: store-opened, unless: became-master } }
    - { mark: truncated }
    - { mark: became-master, unless: [store-opened] }

- issue: recopied-log-not-queued
  text: A slave started with its checkpoint, but without its commit log. Its queues can lack the older messages, so compare them with the master's.
  steps:
    - { mark: confirm-offset-loaded }
    - { mark: store-opened-empty, unless: [store-opened] }
    - { mark: connected-to-master, unless: [store-opened] }

- issue: sent-back-message-not-replicated
  text: Check whether the messages on which consumers failed just before a failover were retried.

- issue: shorter-log-leads
  text: Check whether a slave truncated its log just after a master returned from a power loss.

- issue: slave-follows-foreign-master
  text: Check whether a slave truncated its log while its master was down, and which broker had that master's address then.

- issue: slave-reports-log-it-lacks
  text: A slave reported an offset beyond the end of its log. If it was then elected, the messages that it lacked are lost.
  steps:
    - { mark: truncation-beyond-log }

- issue: timer-progress-overtakes-log
  text: Check whether the timer messages that were due in the seconds before a failover have arrived.

- issue: timer-stuck-after-truncation
  text: It reports a cause instead, if the master's store log has the timer's NumberFormatException.

- issue: transaction-check-blocks-demotion
  text: 'If `transaction.log` has "PutBackToHalfQueueReturnResult write failed", this issue is listed as a possible cause.'

- issue: acl-enable-protects-nothing
  text: The broker refuses nobody, so it logs no refusal. Check whether a client without an account can send.

- issue: acl-refuses-replicas
  text: Compare config/topics.json in the stores of the replicas.

- issue: broker-serves-before-its-role
  text: Check whether the missing messages were sent to a broker just after its start, and whether it then truncated its log.

- issue: compressed-registration-unreadable
  text: Check whether `mqadmin clusterList` lacks the broker, and read the log of a NameServer.

- issue: cut-off-master-gives-out-too-much
  text: Check whether consumers received messages during a partition that the new master lacks.

- issue: dledger-peer-cut-at-dash
  text: Look for that exception in the broker's console output.

- issue: dledger-topics-become-read-only
  text: Check whether `mqadmin topicRoute` shows the permission 4.

- issue: grpc-consumers-get-nothing-with-authorization
  text: Check whether the lag of those groups grows while their consumers are connected.

- issue: light-queue-offsets-not-copied
  text: Compare the offsets of the %LMQ% groups on the master and its slaves.

- issue: nameserver-rejects-compressed-registration
  text: Check whether `mqadmin clusterList` lacks the 4.x brokers, and read the log of a NameServer.

- issue: older-master-takes-over-routes
  text: Check whether `mqadmin clusterList` and `mqadmin getSyncStateSet` name different masters.

- issue: proxy-checks-no-access
  text: The proxy refuses nobody, so it logs no refusal. Check whether a gRPC client without an account can send.

- issue: proxy-exits-on-metrics-exporter
  text: Check whether the proxy starts without that key.

- issue: dledger-store-pool-refuses-sends
  text: Check whether the leader's file has brokerRole=SLAVE.

- issue: store-pool-refuses-sends
  text: Check whether the master had started as a slave.

- issue: write-cache-never-reaches-disk
  text: Check whether the maximum offsets in `mqadmin topicStatus` stay the same while sends succeed.
