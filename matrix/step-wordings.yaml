# The usual ways to say what a step does. For a sentence that is no step, `--dry-run` suggests the steps that this table gives.
# Every pattern is a regular expression that ignores case.

# Replaced anywhere in the sentence, in this order. If the result is a step, it is suggested.
words:
  '\b(name ?server|namesrv)(s?)\b': NameServer$2
  '\b(sync ?state ?set|in-sync set|ISR)\b': SyncStateSet
  '\bthe (controller leader|leader controller|active controller|leader of the controllers)\b': the leading controller
  '\b(a|one|the) (follower controller|controller follower)\b': a following controller
  '^(a|one) controller\b(?![- ]mode)': a following controller
  '^all (the )?controllers\b': the controllers
  '^(a|one) NameServer\b': the first NameServer
  '^(all (the )?|the )NameServers\b': every NameServer
  '\bthe (former|previous|original|killed|failed) (master|leader|primary)\b': the old master
  '\bthe (old |new )?(master broker|primary|leader)\b': the $1master
  '^(the|a) broker\b': the master
  '^(master|slave)\b': the $1
  '\b(a|the|every) (slave broker|follower|secondary|standby)\b': $1 slave
  '\b(one slave|one of the slaves|another slave|the other slave)\b': a slave
  '\b(both|all|all the|the) (slaves|followers)\b': every slave
  '\b(both|all|all the|the) (brokers|replicas)(?= )': every replica
  '\btwo (slaves|controllers)\b': 2 $1

# Matched against the whole sentence, after those replacements. The first that matches counts. `$1` is its first group.
sentences:
  # Clusters and settings
  - example: a controller mode cluster with traffic
    says: 'a (cluster|group|broker group)( of (2|two) (brokers|replicas))?( in controller mode| with (a|one) controller| under a controller)?(,? with traffic)?|a controller[- ]mode (cluster|group)(,? with traffic)?'
    steps: ['a group under one controller, with traffic']
  - example: a cluster with 3 brokers
    says: 'a (cluster|group) (of|with) (3|three) (brokers|replicas)(,? with traffic)?'
    steps: ['3 replicas under an embedded controller, with traffic']
  - example: a cluster with three controllers
    says: 'a (cluster|group) (with|under) (3|three) controllers(,? with traffic)?'
    steps: ['a group under three controllers, with traffic']
  - example: a DLedger cluster
    says: 'an? (3-node |three-node )?DLedger (cluster|group)(,? with traffic)?'
    steps: ['three new brokers in a DLedger group, with traffic']
  - example: a master and a slave
    says: 'an? (master (and|with) (a |one |its )?slave|master[-/]slave (pair|cluster|group)|SYNC_MASTER (and|with) a slave)(,? with traffic)?'
    steps: ['a SYNC_MASTER with a slave, new brokers, with traffic']
  - example: an ASYNC_MASTER and a slave
    says: 'an? ASYNC_MASTER (and|with) a slave(,? with traffic)?'
    steps: ['an ASYNC_MASTER with a slave, new brokers, with traffic']
  - example: all brokers have flushDiskType = SYNC_FLUSH
    says: '(?:every replica|brokers|the master|the slave|a slave) (?:with|have|has|are configured with|is configured with) (\S+) ?(?:=| set to ) ?(\S*)'
    steps: ['brokers with $1=$2']
    note: For one broker, name it by its position, as in "the second replica with key=value".
  - example: the controller has enableElectUncleanMaster=true
    says: '(?:the |every )?controllers? (?:with|have|has) (\S+) ?(?:=| set to ) ?(\S*)'
    steps: ['controllers with $1=$2']
  - example: a producer is sending messages
    says: '(traffic|producers|a producer|the producer|clients) (starts?|flows?|(is|are) (sending|running)|sends?|keeps? sending)( messages)?|messages are (sent|produced)'
    steps: [producers and consumers work]
  - example: 100 messages are sent
    says: '(?:a producer sends|the producer sends) (\d+) messages|(\d+) messages are (?:sent|produced|acknowledged)'
    steps: ['the scenario waits until $1$2 more messages are acknowledged']
  - example: a delayed message is sent
    says: 'an? (ordinary|batch|ordered|tagged|delayed|timer|transactional) message is sent'
    steps: [the master is sent 1 direct $1 message]
  - example: the traffic stops
    says: '(the )?(traffic|producers?) (stops?|(is|are) stopped)'
    steps: [producers stop]

  # Faults
  - example: the master crashes
    says: '(.+) (?:crash(?:es)?|dies?|fails?|go(?:es)? down|go(?:es)? offline|(?:is|are) (?:down|crashed|killed with .+)|runs? out of memory)'
    steps: [$1 is killed]
  - example: I kill the leader
    says: '(?:I |an operator |the operator )?kills? (.+)'
    steps: [$1 is killed]
  - example: a slave restarts gracefully
    says: '(.+) (?:(?:is|are) (?:restarted (?:gracefully|cleanly)|(?:gracefully|cleanly) restarted)|restarts? (?:gracefully|cleanly))'
    steps: [$1 is terminated, they come back]
  - example: the master is rebooted
    says: '(.+) (?:(?:is|are) (?:restarted|rebooted)|reboots?)'
    steps: [$1 restarts]
    note: That step kills the server. For a clean restart, write "is terminated" and then "comes back".
  - example: the master shuts down
    says: '(.+) (?:stops?|shuts? down|(?:is|are) (?:stopped|shut down))(?: gracefully| cleanly)?'
    steps: [$1 is terminated]
  - example: the master hangs
    says: '(.+) (?:hangs?|freezes?|(?:is|are) (?:frozen|suspended)|has a (?:long|full) GC(?: pause)?)'
    steps: [$1 is paused]
  - example: the master is isolated
    says: '(.+) (?:(?:is|are) (?:isolated|partitioned|cut off)(?: from (?:the network|the cluster|everything|the others))?|loses? (?:its|the) network)'
    steps: [$1 is disconnected]
  - example: the master loses its connection to the controller
    says: '(.+) (?:(?:is|are) (?:isolated|partitioned|cut off|disconnected) from|loses? (?:its |the )?connection to|cannot reach) the controllers?'
    steps: [$1 cannot reach the controllers]
  - example: the master is partitioned from the slave
    says: '(.+) (?:(?:is|are) (?:isolated|partitioned|cut off|disconnected) from|loses? (?:its |the )?connection to|cannot reach) (.+)'
    steps: [the network from $1 to $2 is cut, the network from $2 to $1 is cut]
  - example: the network between the master and the slave is cut
    says: 'the (?:network|link|connection) between (.+) and (.+) (?:is cut|is partitioned|fails|breaks)'
    steps: [the network from $1 to $2 is cut, the network from $2 to $1 is cut]
  - example: the partition heals
    says: '(the )?(network )?(partition|network|link|connection) (heals|is healed|ends|recovers|comes back|is repaired|is restored)'
    steps: [the network is restored]
    note: After a fault of a server, such as "is disconnected", write "they come back".
  - example: the old master recovers
    says: '(.+) (?:returns?|recovers?|resumes?|reconnects?|starts? again|(?:is|are) (?:back|resumed|unpaused|reconnected|started again)|comes? back (?:up|online))'
    steps: [$1 comes back]
  - example: the old master rejoins as a slave
    says: '(.+) (?:returns?|rejoins?(?: the group)?) as (?:a )?slave'
    steps: [$1 comes back as a slave]
  - example: the master's disk is full
    says: "(?:the disk of (.+)|(.+)'s disk) (?:is|becomes|turns) (full|slow|read-only)"
    steps: [$1$2 has a $3 disk]
  - example: a slave loses its disk
    says: '(.+) (?:loses its (?:disk|data|store)|restarts with an empty (?:disk|store))'
    steps: [$1 restarts without its data]
  - example: a slave changes its IP
    says: '(.+) (?:changes its|gets a new|restarts with a (?:new|different)) (?:IP|address|IP address)'
    steps: [$1 restarts at another address]
  - example: a slave falls behind
    says: '(.+) (?:lags|lags behind|falls behind)'
    steps: [$1 has stalled replication connections]

  # Operators and time
  - example: the topic is deleted
    says: '(the|a) topic is deleted|(an|the) operator deletes (a|the) topic'
    steps: [a topic with messages is deleted]
  - example: a new topic is created
    says: '(a (new )?topic is|topics are) created|(an|the) operator creates (a topic|topics)'
    steps: [topics are created and get a message each]
  - example: the operator elects a slave
    says: 'the operator elects (.+)|(.+) is (?:manually elected|elected by an operator)'
    steps: [an operator elects $1$2]
  - example: I wait 10 s
    says: '(?:(?:I|we|the scenario) )?(?:waits?|sleeps?|pauses?|after)(?: for)? (\d+) ?(?:s|secs?|seconds?)|(\d+) ?(?:s|secs?|seconds?) (?:pass(?:es)?|elapses?|later|go by|have passed)'
    steps: [$1$2 seconds pass]
  - example: the master is paused for 5 seconds
    says: '(.+) for (\d+) ?(?:s|secs?|seconds?)'
    steps: ['$1 for $2000 ms']

  # Outcomes
  - example: a new master is elected
    says: 'a (new master|new leader|slave) (is elected|takes over|becomes (the )?master|is promoted)|(a )?failover (happens|occurs|succeeds)|the (group|cluster) fails over|the slave (takes over|is promoted( to master)?|becomes (the )?(new )?master)|another replica (is elected|takes over|becomes master)'
    steps: [another replica becomes master and accepts writes]
  - example: a new controller leader is elected
    says: '(a new|another) (controller leader|leading controller|controller) (is elected|takes over|leads)|the controllers elect a (new )?leader'
    steps: [the controllers form one group with one leader]
  - example: the learner is not elected
    says: '(.+) (?:is not elected|does not become master|does not take over)'
    steps: [$1 is a slave]
    note: If no replica may take over, write "no other replica becomes master".
  - example: the consumer offsets are not lost
    says: '(the )?consumer (offsets|progress) (is|are) (not lost|kept)|consumers (resume|continue) where they stopped'
    steps: [the new master has the committed offsets of the consumer group]
  - example: no failover happens
    says: 'no (new master|new leader|master|slave) (is elected|takes over)|no (failover|election) (happens|occurs|takes place)|there is no (failover|election)'
    steps: [no other replica becomes master]
    note: If the master has no fault, write "the master stays master".
  - example: the master remains the master
    says: '(.+) (?:remains|is still|stays) (?:the )?master'
    steps: [$1 stays master]
  - example: the old master becomes a slave
    says: '(.+) becomes a slave'
    steps: [$1 is a slave]
  - example: no data is lost
    says: 'no (messages? (is|are)|data is) lost|nothing is lost|(all|every) (acknowledged )?messages? (is|are) (kept|delivered|consumed|readable)|(the )?consumers? (gets?|receives?) (all|every) messages?'
    steps: [no acknowledged message is lost]
  - example: writes resume
    says: '(writes|sends) (succeed|resume|work|continue)( again)?|(the )?producers? can (still )?(send|write)( messages)?( again)?|the (new master|master|group|cluster) accepts (writes|sends|messages)( again)?'
    steps: [sends are acknowledged]
  - example: sends fail
    says: '(writes|sends) (fail|are rejected)|(the )?producers? cannot (send|write)( messages)?'
    steps: [no send is acknowledged]
  - example: the slave rejoins the SyncStateSet
    says: '(.+) (?:(?:re)?joins?|(?:is|are) (?:back in|added to)) the SyncStateSet(?: again)?|(.+) (?:is|are) in sync(?: again)?'
    steps: [$1$2 is in the SyncStateSet]
  - example: the slave does not rejoin the SyncStateSet
    says: '(.+) (?:does not|do not|never) (?:re)?joins? the SyncStateSet'
    steps: [$1 stays outside the SyncStateSet]
  - example: the slave is removed from the SyncStateSet
    says: '(.+) (?:(?:is|are) (?:removed|dropped) from|drops? out of|(?:is|are) (?:not|no longer) in) the SyncStateSet'
    steps: [$1 leaves the SyncStateSet]
  - example: the slave stays in the SyncStateSet
    says: '(.+) (?:stays?|remains?) in the SyncStateSet'
    steps: [$1 is in the SyncStateSet, the SyncStateSet stays the same]
  - example: the slave catches up
    says: '(.+) catch(?:es)? up(?: with the master)?'
    steps: [$1 has caught up]
  - example: the slave has the same data as the master
    says: '(.+) (?:has|have) the same (?:messages|data)(?: as the master)?|(every replica) (?:is|are) consistent'
    steps: [$1$2 returns the same messages]
  - example: the slave no longer has the topic
    says: '(.+) (?:no longer has|does not have) the (?:deleted )?topic|the (?:deleted )?topic (?:is gone from|does not exist on) (.+)'
    steps: [$1$2 lacks the deleted topic]
  - example: the topic stays deleted
    says: 'the (deleted )?topic (stays deleted|does not come back|does not reappear)'
    steps: [every replica lacks the deleted topic]
  - example: there is only one master
    says: 'there (is|was) (only|at most) one master|there is no split[- ]brain'
    steps: [at most one broker was master in each epoch]
  - example: the cluster recovers
    says: 'the (cluster|group) (recovers|is healthy( again)?)'
    steps: [the cluster recovers once all faults are cleared]
