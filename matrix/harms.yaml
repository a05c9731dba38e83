# Each harm of the table in tools/suite/planted/harms, as a defect of Switchlab's own server. The changes are applied while the server is
# bundled for a test. Most defects begin with the first failover, so that a runner gets through its setup.

# Every defect gets these changes, which alter no behaviour. They tell the others what has happened to the process.
probes:
  - file: reference-impl/broker/role/controlled.ts
    from: this.#replicatedOffset = 0;
    to: |-
      this.#replicatedOffset = 0;
      globalThis.isPromoted = masterEpoch > 1;
      globalThis.followsPromoted = false;
      if (masterEpoch > 1) globalThis.onPromotion?.();
  - file: reference-impl/broker/role/controlled.ts
    from: if (failpointIsActive('take-slave-role')) await failpointAsync('take-slave-role');
    to: |-
      if (failpointIsActive('take-slave-role')) await failpointAsync('take-slave-role');
      globalThis.isPromoted = false;
      globalThis.followsPromoted = masterEpoch > 1;

harms:
  # A new master discards its last messages.
  a message is lost:
    - file: reference-impl/broker/role/controlled.ts
      from: if (this.#name === 'SLAVE') this.#defects.beforeMaster(store);
      to: if (this.#name === 'SLAVE' && masterEpoch > 1) roleDefects('DROPS_TAIL_AT_SWITCH').beforeMaster(store);

  a message is altered:
    - file: reference-impl/broker/send/message-builder.ts
      from: 'body: request.body ?? this.#emptyBody(),'
      to: 'body: (globalThis.isPromoted ? request.body?.subarray(0, -1) : request.body) ?? this.#emptyBody(),'

  # Every tenth message is followed by one with a key that nobody sent.
  a message is invented:
    - file: reference-impl/broker/send/append-send.ts
      from: 'return { topic: placed.topic, results: [placed.result], recallHandle: placed.recallHandle };'
      to: |-
        if (globalThis.isPromoted && placed.topic === message.topic && placed.result.queueOffset % 10 === 0)
          storeMessage(broker, { ...stored, properties: stored.properties.replace('KEYS\u0001', 'KEYS\u00019') });
        return { topic: placed.topic, results: [placed.result], recallHandle: placed.recallHandle };

  a message is stored twice:
    - file: reference-impl/broker/send/append-send.ts
      from: 'return { topic: placed.topic, results: [placed.result], recallHandle: placed.recallHandle };'
      to: |-
        if (globalThis.isPromoted && placed.topic === message.topic && placed.result.queueOffset % 10 === 0)
          storeMessage(broker, stored);
        return { topic: placed.topic, results: [placed.result], recallHandle: placed.recallHandle };

  # The messages of a batch are stored last first.
  messages are reordered:
    - file: reference-impl/broker/send/append-send.ts
      from: const results = broker.store.appendBatch(messages);
      to: 'const results = broker.store.appendBatch(globalThis.isPromoted ? messages.toReversed() : messages);'

  # Consumers, but not admin tools, never get the first message of every fifth response.
  a stored message is never delivered:
    - file: reference-impl/broker/pull/pull-path.ts
      from: stats.getLatencies.add(this.#broker.clock.nowMs() - startMs);
      to: |-
        if (globalThis.isPromoted && consumerGroup !== 'TOOLS_CONSUMER' && queueOffset % 5 === 0 && result.records.length > 0)
          return { ...result, records: result.records.slice(1), status: result.records.length > 1 ? 'FOUND' : 'NO_MATCHED_MESSAGE' };

  # A new master postpones each timer message by a day, and delivers no delayed message but retries.
  a timer never fires:
    - file: reference-impl/broker/timer/due-time.ts
      from: return Math.ceil(deliverMs / timerPrecisionMs - 1) * timerPrecisionMs;
      to: 'return Math.ceil(deliverMs / timerPrecisionMs - 1) * timerPrecisionMs + (globalThis.isPromoted ? 86_400_000 : 0);'
    - file: reference-impl/broker/send/append-send.ts
      from: let { delayLevel } = sent;
      to: 'let delayLevel = globalThis.isPromoted && sent.delayLevel > 0 ? 18 : sent.delayLevel;'

  # A new master ignores the times of timer messages, and the levels of delayed ones.
  a timer fires early:
    - file: reference-impl/broker/timer/due-time.ts
      from: if (deliverMs <= nowMs) return
      to: if (globalThis.isPromoted || deliverMs <= nowMs) return
    - file: reference-impl/broker/send/append-send.ts
      from: let { delayLevel } = sent;
      to: 'let delayLevel = globalThis.isPromoted ? 0 : sent.delayLevel;'

  a committed transaction never arrives:
    - file: reference-impl/broker/transactions/end-transaction.ts
      from: if (isCommit) return commitTransaction(
      to: if (isCommit && !globalThis.isPromoted) return commitTransaction(

  a retry never arrives:
    - file: reference-impl/broker/send/send-back.ts
      from: 'if (group.retryQueueNums <= 0) return { code: ResponseCode.SUCCESS };'
      to: 'if (group.retryQueueNums <= 0 || globalThis.isPromoted) return { code: ResponseCode.SUCCESS };'

  # A new master passes over every third response that it would give to a POP consumer.
  a POP message never arrives:
    - file: reference-impl/broker/pop/pop-collector.ts
      from: if (found.records.length > 0) this.#take(
      to: if (found.records.length > 0 && !(globalThis.isPromoted && start % 3 === 0)) this.#take(

  # A slave of a new master changes the producer's port in each record, which no checksum covers.
  logs diverge:
    - file: reference-impl/ha/auto-switch-slave.ts
      from: session.boundaries.take(session.nextOffset, piece,
      to: |-
        const magicAt = globalThis.followsPromoted ? Buffer.from(piece).indexOf('daa320a7', 0, 'hex') : -1;
        if (magicAt >= 0 && magicAt + 51 < piece.length) piece[magicAt + 51] ^= 1;
        session.boundaries.take(session.nextOffset, piece,

  # On a slave of a new master, every fifth entry of a queue points to the message before it.
  queues diverge:
    - file: reference-impl/store/queues/dispatcher.ts
      from: this.#putUnit(topic, queueId, queueOffset, physicalOffset, size, tagsCode, storeTimestamp, sysFlag, batchNum);
      to: |-
        const previous = (topic.previous ??= [])[queueId];
        const [unitOffset, unitSize] = globalThis.followsPromoted && queueOffset % 5 === 4 && previous ? previous : [physicalOffset, size];
        topic.previous[queueId] = [physicalOffset, size];
        this.#putUnit(topic, queueId, queueOffset, unitOffset, unitSize, tagsCode, storeTimestamp, sysFlag, batchNum);

  an epoch has two masters:
    - file: reference-impl/controller/state/replicas.ts
      from: const masterEpoch = state.masterEpoch + 1;
      to: const masterEpoch = 1;
    - file: reference-impl/controller/requests/elect-master.ts
      from: set.masterEpoch + 1, set.syncStateSetEpoch + 1);
      to: 1, set.syncStateSetEpoch + 1);

  # When a master is gone, the controller removes its slaves from the SyncStateSet, and then elects one of them.
  an outsider is elected:
    - file: reference-impl/controller/elections.ts
      from: this.#electing.add(brokerName);
      to: |-
        this.#electing.add(brokerName);
        const newSyncStateSet = [this.#options.replicas.set(brokerName).masterBrokerId];
        const events = [{ eventType: 'ALTER_SYNC_STATE_SET_EVENT', brokerName, newSyncStateSet }];
        await this.#options.queue.submit(() => ({ response: { code: ResponseCode.SUCCESS }, events }));
        await new Promise((resolve) => setTimeout(resolve, 2000));
    - file: reference-impl/controller/requests/elect-master.ts
      from: 'unclean: context.enableElectUncleanMaster,'
      to: 'unclean: brokerId === controllerInitiatedBrokerId,'

  # A new master forgets every topic that an operator has created, with its messages.
  a topic vanishes:
    - file: reference-impl/broker/create.ts
      from: 'const broker: Broker = {'
      to: |-
        globalThis.onPromotion = () => {
          for (const { topicName } of [...topics.all()]) if (/^(Switchlab|Orders)/i.test(topicName)) topics.delete(topicName);
        };
        const broker: Broker = {

  # A new master confirms each commit of an offset, and discards it.
  an offset vanishes:
    - file: reference-impl/broker/offsets/handlers.ts
      from: offsets.commit(group, topic, required(queueId, 'queueId'),
      to: if (!globalThis.isPromoted) offsets.commit(group, topic, required(queueId, 'queueId'),
    - file: reference-impl/broker/pull/pull-path.ts
      from: if ((sysFlag & PullSysFlag.COMMIT_OFFSET) === 0) return;
      to: if ((sysFlag & PullSysFlag.COMMIT_OFFSET) === 0 || globalThis.isPromoted) return;

  no failover happens:
    - file: reference-impl/controller/elections.ts
      from: if (this.#electing.has(brokerName)) return;
      to: if (!this.#electing.has(brokerName)) return;

  a slave never rejoins:
    - file: reference-impl/ha/sync-state.ts
      from: if (replica.ackOffset < this.#epochStartOffset) return;
      to: if (replica.ackOffset < this.#epochStartOffset || globalThis.isPromoted) return;

  # A new master accepts its first 20 sends.
  writes stop:
    - file: reference-impl/broker/send/send-path.ts
      from: if (refusal !== null) return this.#refuse(refusal);
      to: |-
        if (refusal !== null) return this.#refuse(refusal);
        if (globalThis.isPromoted && (globalThis.sends = (globalThis.sends ?? 0) + 1) > 20) return this.#refuse(notAvailable(broker));

  # A new master tells consumers, but not admin tools, that no queue has new messages.
  consumption stops:
    - file: reference-impl/broker/pull/pull-path.ts
      from: stats.getLatencies.add(this.#broker.clock.nowMs() - startMs);
      to: |-
        if (globalThis.isPromoted && consumerGroup !== 'TOOLS_CONSUMER' && result.status === 'FOUND')
          return { ...result, records: [], status: 'OFFSET_OVERFLOW_ONE', nextBeginOffset: queueOffset };
