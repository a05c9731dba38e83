title: A power loss can remove a master's newest epoch from its epoch file. A former master then keeps a tail that it should truncate.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [replica-log] }, { check: [recovery], id: [sync-state-set] }]
    logs: ['The power loss reverts \S+/epochFileCheckpoint\n']
    checksBack: 1
