title: A slave that is elected while its log ends within a message can wait without end for that message to be dispatched.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [recovery, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['Begin to change to master[^]{0,9000}?(?<!HAClient) - Dispatch complete, skip truncate(?![^]*(Change ha to \w+ success|last shutdown))']
    checksBack: 1
