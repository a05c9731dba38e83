title: A former master that is elected again within seconds marks a transaction as ended, although it has truncated the commit.
affected: 5.5.1
shows:
  # The commit still waits for the replicas when its broker is elected again.
  - in: search
    failure: [{ check: [committed-delivered], id: [delivery-truncated] }]
    logs: ['The log is truncated(?:(?!Update slave consumer offset)[^])*?Begin to change to master(?:.*\n){1,20}.*putMessage cost \d+ms, topic=WorkloadTransactional']
    checksBack: 3
