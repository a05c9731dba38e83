signs:
  # The period begins when the master drops a slave whose connection has closed, and ends when the controllers have agreed.
  - failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    log: [Notify the syncStateSet has been changed]
    loses:
      traits: [successor-in-sync]
      acknowledged:
        from: 'Notify the syncStateSet has been changed into(?<!has caught up.*\n.*) \[(?:\d+\]|(?![\d, ]*\b{successor}\b))'
        to: 'SyncStateSet changed from|Change ha to slave success|Begin to change to master|$'
