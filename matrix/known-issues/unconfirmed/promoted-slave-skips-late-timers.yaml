title: A slave that is elected just after it has caught up can skip timer messages that were due when it copied them.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [timer-delivered, pop-delivered], id: [skipped, stalled] }]
    logs: ['Receive handshake(?:(?!Update slave consumer offset)[^])*?(Update slave consumer offset(?:(?!Update slave consumer offset)[^])*?)?Begin to change to master']
    loses: { traits: [in-log, former-master], key: 'workload-(timer|pop)-\d+', atMost: 30 }
    checksBack: 3
