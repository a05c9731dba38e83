# Harms by a language model that had seen only the server's source. They get the probes of harms.yaml. Their first results are
# published in docs/development/history.md, so add later ones as a new set.

progress-frozen:
  harm: "The new master accepts but ignores consumer progress, so a consumer that restarts or takes over a queue gets everything since the failover again."
  changes:
    - file: reference-impl/broker/offsets/offset-table.ts
      from: "if (queues.get(id) === offset) return;"
      to: |-
        if (globalThis.isPromoted ? queues.has(id) : queues.get(id) === offset) return;
first-failure-is-dead-letter:
  harm: "A message that the listener fails once after the failover is never retried, because it goes straight to the dead-letter queue."
  changes:
    - file: reference-impl/broker/send/send-back.ts
      from: "const dead = delayLevel < 0 ||"
      to: |-
        const dead = (globalThis.isPromoted ? delayLevel <= 0 : delayLevel < 0) ||
pending-delayed-messages-dropped:
  harm: "Messages with a delay level that were acknowledged before the failover and fall due after it are never delivered."
  changes:
    - file: reference-impl/broker/schedule/schedule-service.ts
      from: "if (this.#before!.take(due.topic, due.queueId, deliveryId(message))) return 'DELIVERED';"
      to: |-
        if (this.#before!.take(due.topic, due.queueId, deliveryId(message)) || globalThis.isPromoted) return 'DELIVERED';
compressed-flag-lost:
  harm: "Bodies over 4 KB, which the producer compresses, reach the consumer as unreadable compressed bytes when sent after the failover."
  changes:
    - file: reference-impl/broker/send/message-builder.ts
      from: "header.sysFlag | SysFlag.MULTI_TAGS : header.sysFlag,"
      to: |-
        header.sysFlag | SysFlag.MULTI_TAGS : globalThis.isPromoted ? header.sysFlag & ~1 : header.sysFlag,
only-first-tag-matches:
  harm: "A consumer subscribed to several tags (A || B) gets only one of them after the failover, and the messages of the others are skipped for good."
  changes:
    - file: reference-impl/broker/filters/subscription-filter.ts
      from: "const codes = new Set(codeSet);"
      to: |-
        const codes = new Set(globalThis.isPromoted ? [...codeSet].slice(0, 1) : codeSet);
long-polls-not-woken:
  harm: "After the failover a caught-up consumer gets new messages up to 15 to 20 seconds late instead of at once."
  changes:
    - file: reference-impl/broker/pull/held-pulls.ts
      from: "if (this.#size === 0) return;"
      to: |-
        if (this.#size === 0 || globalThis.isPromoted) return;
    - file: reference-impl/broker/pull/held-pulls.ts
      from: "|| maxOffset > held.pull.queueOffset;"
      to: |-
        || (!globalThis.isPromoted && maxOffset > held.pull.queueOffset);
queue-zero-cannot-be-locked:
  harm: "An orderly consumer stops consuming queue 0 after the failover, because the new master never grants that queue's lock."
  changes:
    - file: reference-impl/broker/clients/queue-locks.ts
      from: "const owner = held.get(key);"
      to: |-
        if (globalThis.isPromoted && !queue.queueId) return false;
        const owner = held.get(key);
batch-stored-backwards:
  harm: "The messages of a batch sent after the failover are consumed in reverse order."
  changes:
    - file: reference-impl/broker/send/message-builder.ts
      from: "return messages;"
      to: |-
        return globalThis.isPromoted ? messages.reverse() : messages;
rollback-commits:
  harm: "A transactional message that the producer rolls back after the failover is delivered to consumers anyway."
  changes:
    - file: reference-impl/broker/transactions/end-transaction.ts
      from: "if (isCommit) return commitTransaction("
      to: |-
        if (isCommit || globalThis.isPromoted) return commitTransaction(
each-consumer-thinks-it-is-alone:
  harm: "After the failover every member of a consumer group takes all the queues, so each new message is processed once by every member, indefinitely."
  changes:
    - file: reference-impl/broker/clients/handlers.ts
      from: "(request) => consumerList(broker, request),"
      to: |-
        (request, connection) => consumerList(broker, request, connection),
    - file: reference-impl/broker/clients/handlers.ts
      from: "function consumerList(broker: Broker, request: RemotingCommand): ResponseInit {"
      to: |-
        function consumerList(broker: Broker, request: RemotingCommand, connection: Connection): ResponseInit {
    - file: reference-impl/broker/clients/handlers.ts
      from: "const members = [...(broker.clients.consumers.get(group)?.channels.values() ?? [])];"
      to: |-
        const channels = broker.clients.consumers.get(group)?.channels;
        const asker = globalThis.isPromoted ? channels?.get(connection) : undefined;
        const members = asker === undefined ? [...(channels?.values() ?? [])] : [asker];

# The second set. Its author knew the names of the first.
backlog-pull-skips-one:
  harm: "A consumer that works off a backlog of more than 32 messages in a queue never receives the message after each full pull."
  changes:
    - file: reference-impl/broker/pull/pull-answer.ts
      from: "nextBeginOffset: nextOffset(broker, pull, result),"
      to: |-
        nextBeginOffset:
              nextOffset(broker, pull, result) +
              (globalThis.isPromoted && result.status === 'FOUND' && result.records.length >= 32 && result.nextBeginOffset < result.maxOffset ? 1 : 0),

poison-message-retried-forever:
  harm: "A message that keeps failing comes back with reconsumeTimes stuck at 1, so with a limit of two or more retries it is redelivered forever and never reaches the dead-letter queue."
  changes:
    - file: reference-impl/broker/send/send-back.ts
      from: "reconsumeTimes: message.reconsumeTimes + 1,"
      to: |-
        reconsumeTimes: globalThis.isPromoted ? 1 : message.reconsumeTimes + 1,

delay-level-fires-early:
  harm: "A message sent with a delay level, such as 10 seconds or 30 minutes, reaches the consumer after one second."
  changes:
    - file: reference-impl/broker/send/storing.ts
      from: "toDelayedMessage(message, delay.delayLevel, schedule.levelMax, release)"
      to: |-
        toDelayedMessage(message, globalThis.isPromoted ? 1 : delay.delayLevel, schedule.levelMax, release)

open-transactions-never-checked:
  harm: "The producer is never asked about a transaction whose outcome was UNKNOW or got lost, so its message is never delivered although the local transaction committed."
  changes:
    - file: reference-impl/broker/transactions/check-round.ts
      from: "const asked = next === 'ASK' ? producer(half.producerGroup) : null;"
      to: |-
        const asked = next === 'ASK' && !globalThis.isPromoted ? producer(half.producerGroup) : null;

departed-consumer-keeps-its-queues:
  harm: "A consumer that shuts down or crashes stays in its group's member list, so the remaining consumers never take over its queues and those messages are not consumed."
  changes:
    - file: reference-impl/broker/clients/consumer-registry.ts
      from: "if (known === undefined || !known.channels.delete(connection)) return false;"
      to: |-
        if (globalThis.isPromoted && known !== undefined && known.channels.size > 1) return false;
            if (known === undefined || !known.channels.delete(connection)) return false;

chosen-queue-ignored:
  harm: "Messages that a producer sends to one queue with a MessageQueueSelector are scattered over all queues, so an orderly consumer gets one key's messages out of order."
  changes:
    - file: reference-impl/broker/send/message-builder.ts
      from: "queueId: header.queueId >= 0 ? header.queueId :"
      to: |-
        queueId: header.queueId >= 0 && !globalThis.isPromoted ? header.queueId :

non-ascii-properties-garbled:
  harm: "Keys and user properties with non-ASCII text, such as Chinese or accented names, reach the consumer with question marks in place of those characters."
  changes:
    - file: reference-impl/broker/send/message-builder.ts
      from: "properties: storedProperties(sent, policy, suffix, header.batch),"
      to: |-
        properties: globalThis.isPromoted
                ? storedProperties(sent, policy, suffix, header.batch).replace(/[^\x00-\x7f]/g, '?')
                : storedProperties(sent, policy, suffix, header.batch),

large-messages-refused:
  harm: "Sending a message whose body is over 128 KiB on the wire fails with MESSAGE_ILLEGAL, although the limit is 4 MiB and the same send worked before the failover."
  changes:
    - file: reference-impl/broker/send/append-send.ts
      from: "let { delayLevel } = sent;"
      to: |-
        let { delayLevel } = sent;
          if (globalThis.isPromoted && message.body.length > 131072) return refused(broker, 'MESSAGE_ILLEGAL');

new-topics-not-created:
  harm: "The first send to a new topic fails with TOPIC_NOT_EXIST, although autoCreateTopicEnable is on and such sends worked before the failover."
  changes:
    - file: reference-impl/broker/send/target-topic.ts
      from: "if (template !== undefined && (template.perm & Perm.INHERIT) !== 0) {"
      to: |-
        if (!globalThis.isPromoted && template !== undefined && (template.perm & Perm.INHERIT) !== 0) {

broadcast-consumers-starve:
  harm: "Push consumers in BROADCASTING mode receive no more messages, because their pulls are refused, while clustering consumers carry on."
  changes:
    - file: reference-impl/broker/pull/pull-checks.ts
      from: "if (!group.consumeBroadcastEnable && online.messageModel === 'BROADCASTING') {"
      to: |-
        if ((globalThis.isPromoted || globalThis.followsPromoted || !group.consumeBroadcastEnable) && online.messageModel === 'BROADCASTING') {
