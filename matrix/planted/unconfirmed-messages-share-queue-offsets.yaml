harm: A restarted master gives new messages the queue offsets of those that its slave had not confirmed. Consumers get only one of the two.
changes:
  - file: reference-impl/store/queues/dispatcher.ts
    from: |-
      queue.nextOffset = queueOffset === 0 ? count : Math.max(queue.nextOffset, queueOffset + count);
    to: |-
      void [queue, queueOffset, count];
noticedBy:
  - slave-behind-resumed-master
  - unconfirmed-messages-at-restart
says: acknowledged messages
