title: A restarted broker that is told of an election before it has registered fails to change its role, and ignores that epoch afterwards.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [recovery] }, { check: [replica-log], id: [behind, extra, differs] }]
    logs: ['Begin to change to slave, \S+ brokerId=null']
    checksBack: 1
