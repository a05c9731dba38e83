title: A DLedger controller that catches up can apply entries twice. After it has led, the brokers ignore the lower epochs of the other controllers.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [recovery] }, { check: [replica-log], id: [behind] }]
    logs: ['Apply task exception\n.*INDEX_OUT_OF_RANGE(?:(?!Recover data to the end)[^])*?change role to leader']
