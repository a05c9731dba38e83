title: After a power loss, a slot of the timer wheel can point beyond the timer log, and the timer then loops in that slot.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [timer-delivered, pop-delivered], id: [stalled] }]
    logs: ['The power loss reverts \S+/timerlog']
    checksBack: 3
