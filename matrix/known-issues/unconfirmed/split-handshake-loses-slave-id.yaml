title: A master that receives a slave's handshake in two packets reads a wrong broker id, and the slave never gets in sync.
affected: '>=5.3.3 <=5.5.1'
shows:
  - in: search
    failure: [{ check: [recovery], id: [sync-state-set, writes] }]
    logs: ['Receive slave handshake, slaveBrokerId:0\b']
