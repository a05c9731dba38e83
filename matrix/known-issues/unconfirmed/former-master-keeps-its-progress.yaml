title: A former master that truncates its log and is soon elected again keeps its timer, transaction and consumer progress, and skips messages.
affected: '>=5.3.3 <=5.5.1'
shows:
  # A slave replaces its progress with the master's every 10 s.
  - in: search
    failure: [{ check: [timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The log is truncated(?:(?!Update slave consumer offset)[^])*?Begin to change to master']
    loses: { traits: [in-log] }
