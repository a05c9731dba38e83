title: A POP request that waits for replication during a change of role commits its offset, although a checkpoint was dropped or truncated.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [pop-delivered] }]
    logs: ['Begin to change to master(?:.*\n){1,20}.*putMessage cost \d+ms, topic=rmq_sys_wheel_timer']
    loses: { traits: [in-log], atMost: 32 }
