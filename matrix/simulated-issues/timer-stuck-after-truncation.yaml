signs:
  - failure: [{ check: [timer-delivered, pop-delivered], id: [stalled] }]
    log: ['The log is truncated[^]*TimerDequeuePutMessageService - Unknown error']
  # The timer also stays beyond the new end of its queue, and skips the messages that take the truncated offsets.
  - failure: [{ check: [timer-delivered], id: [skipped, stalled] }, { check: [pop-delivered], id: [stalled] }]
    log: ['The log is truncated[^]*Begin to change to master']
    loses: { traits: [in-log], key: 'workload-(timer|pop)-\d+' }
    checksBack: 4
