harm: Consumers get delayed messages twice that were delivered shortly before the master was lost.
changes:
  - file: reference-impl/broker/schedule/schedule-service.ts
    from: |-
      const dueMs = message.storeTimestamp + this.#delaysMs[level - 1]!;
    to: |-
      const dueMs = message.storeTimestamp + this.#delaysMs[level]!;
noticedBy:
  - features/election/losing-a-master.feature
missed: Apache RocketMQ does not promise a single delivery across a failover, and planted defects get only the checks that it gets.
