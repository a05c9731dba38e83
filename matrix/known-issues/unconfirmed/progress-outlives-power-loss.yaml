title: After a power loss, the timer wheel and the offsets can be newer than the logs, and pending messages are never delivered.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The power loss reverts \S+/(commitlog|timerlog|consumequeue/(rmq_sys|RMQ_SYS|SCHEDULE|%RETRY))']
    checksBack: 3
