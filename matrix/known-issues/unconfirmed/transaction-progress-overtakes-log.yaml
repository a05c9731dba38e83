title: A committed transaction is never delivered if the log loses its commit, while the offset of the transaction check survives.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [committed-delivered], id: [delivery-truncated] }]
    logs: [The log is truncated|The power loss reverts \S+/commitlog/]
