title: A former master whose slave had acknowledged half a message can fail in its truncation, and then dispatches no more messages.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [recovery, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['Exception[^]{0,1500}ConsumeQueueStore\.compensateForHA']
    checksBack: 1
