# What owners of RocketMQ bring, and the finding that has to come first. One entry a run of the doctor over a folder beside this file.
#   arguments  options behind the folder
#   at         place of the first finding: one of these
#   cause, do  what its text and its remedy have to say (regular expressions, letter case does not count)
#   also       what other findings have to say
#   never      what no finding may say
#   unchecked  what is listed as not checked, each with its reason
#   checked    what the last lines say
# An entry without `at` must have no finding, those that `may` names apart.

01-compose-container-ip: { at: ['compose.yaml:10', 'broker.conf:1'], cause: 'brokerIP1', do: 'brokerIP1' }
02-compose-remapped-ports:
  at: ['compose.yaml:14', b/broker.conf:5, a/broker.conf:5]
  cause: '10911|10931'
  do: 'listenPort *= *10931'
  never: [one machine, same machine, single machine, the same store, D13]
03-compose-other-file: { at: ['compose.yaml:4', 'compose.yaml:6'], cause: 'mqbroker|-c', do: '-c', unchecked: ['mounts it'] }
04-k8s-configmap:
  at: ['broker.yaml:9']
  cause: 'commas in controllerAddr'
  do: semicolons
  also: ['emptyDir']
05-k8s-namesrv-service: { at: ['broker.conf:4', 'mq.yaml:26', 'mq.yaml:15'], cause: 'service', do: 'pod|headless' }
06-operator-controller:
  at: ['cluster.yaml:5', 'cluster.yaml:7', 'cluster.yaml:17']
  cause: 'two controllers|2 controllers|emptydir'
  do: '3|StorageClass'
  also: ['emptydir', '2 controllers|two controllers|even']
07-dledger-names: { at: ['broker-n0.conf:2', 'broker-n1.conf:2'], cause: 'brokerName|broker-1', do: brokerName }
08-dledger-commas: { at: ['broker-n0.conf:8'], cause: comma, do: semicolon }
09-dledger-self-id: { at: ['broker-n1.conf:9', 'broker-n0.conf:9'], cause: 'dLegerSelfId', do: 'n1|own' }
10-dledger-loopback: { at: ['broker-n0.conf:8', 'broker-0.conf:8'], cause: '127\.0\.0\.1|loopback', do: 'address' }
11-dledger-id: { at: ['broker-0.conf:9'], cause: node0, do: 'n0' }
12-dledger-ports: { at: ['broker-n0.conf:8', 'broker-n1.conf:3', 'broker-n1.conf:8'], cause: '30921', do: port, also: ['/tmp'] }
13-one-machine-half-store:
  at: ['broker-a-s.conf:7', 'broker-a.conf:7', 'broker-a-s.conf:5']
  cause: 'store|10912'
  do: 'storePathRootDir|port'
  also: ['storePathRootDir|~/store', '10912']
14-slave-other-name: { at: ['broker-a-s.conf:2'], cause: 'broker-a-s', do: 'brokerName', never: ['inSyncReplicas = 2'] }
15-slave-other-cluster: { at: ['broker-a-s.conf:1', 'broker-a.conf:1'], cause: 'Prod', do: 'brokerClusterName|equal', never: ['rename the group'] }
16-consume-queue-size:
  at: ['broker-a.conf:8', 'broker-a.conf:7']
  cause: mapedFileSize
  do: 'delete|remove'
  never: ['did you mean', 'use the name that']
17-commit-log-size:
  arguments: [--store, 'broker-a.conf=17-commit-log-size/store']
  at: ['broker-a.conf:7']
  cause: '131072'
  do: '65536'
18-acl-upgrade: { at: ['broker-a.conf:7'], cause: aclEnable, do: authenticationEnabled }
19-acl-slave: { arguments: [--version, 4.9.7], at: ['plain_acl.yml:1'], cause: 'broker|slave', do: globalWhiteRemoteAddresses, never: [example-secret] }
20-tls-in-conf: { at: ['broker-a.conf:7', 'broker-a.conf:6'], cause: 'tls\.', do: 'tls\.properties|-Dtls', never: ['look the name up'] }
21-placeholders: { at: ['broker-a.conf:4'], cause: 'xxx\.xxx', do: '', also: ['YOUR_HOST_IP'] }
22-ip-with-port: { at: ['broker-a.conf:4', 'broker-a.conf:5'], cause: 'brokerIP1|http', do: 'address|without', also: ['brokerIP1', 'http'] }
23-trailing-blank: { arguments: [--version, 4.9.7], at: ['broker-a.conf:4'], cause: space, do: remove }
24-delay-levels: { at: ['broker-b.conf:6'], cause: 'messageDelayLevel', do: 'space', also: ['18'] }
25-namesrv-port: { at: ['broker-a.conf:5', 'namesrv.conf:1'], cause: '9877|9876', do: '9876|9877' }
26-proxy-cluster: { at: ['rmq-proxy.json:1', 'broker-a.conf:1'], cause: 'DefaultCluster', do: rocketMQClusterName }
27-half-moved-store: { at: ['broker-a.conf:6'], cause: storePathCommitLog, do: storePathRootDir }
28-two-environments: {}
29-unpacked-conf:
  at: ['2m-2s-sync/broker-a.properties:4']
  cause: SYNC_MASTER
  do: inSyncReplicas
  never: [slaveReadEnable, D13, D10, D8 .*here and in]
30-controller-peer-copied:
  at: ['namesrv-n0.conf:5', 'namesrv-n1.conf:5', 'namesrv-n2.conf:5']
  cause: '10\.0\.0\.2:9877'
  do: address
  never: ['is also used in namesrv-n1']
31-controller-port-key:
  at: ['controller-0.conf:5', 'controller-0.conf:6', 'broker-a.conf:4', 'controller-0.conf:2']
  cause: 'listenPort|controllerPort|9878'
  do: 'controllerDLegerPeers|9877'
  never: [did you mean]
32-slave-reads: { arguments: [--version, 5.3.3], at: ['broker-a-s.conf:1', 'broker-a-s.conf:4', 'broker-a.conf:1'], cause: slaveReadEnable, do: 'slaveReadEnable *= *true' }
33-shell-heredoc: { at: ['install.sh:6', 'install.sh:13'], cause: 'controllerPort|storePathConsumerQueue', do: '', also: [storePathConsumerQueue] }

# Keys that other releases call differently, or that shaped a store by their default.
50-store-folder-alone:
  arguments: [--from, 4.9.3, --version, 5.3.3]
  at: ['broker-a.conf:6']
  cause: 'storePathCommitLog.*~/store/commitlog'
  do: 'storePathCommitLog ='
51-sizes-of-4.5: { arguments: [--version, 4.5.1], at: ['broker-a.conf:1'], cause: known issues, do: '^Compared with 4.5.1, ', also: [CVE-2023-33246], never: ['^D(?!19 )'] }
52-misspelt-folder: { at: ['broker-a.conf:6'], cause: storePathRootDir, do: '^Check the store first.*~/store' }
53-misspelt-delays: { at: ['broker-a.conf:7'], cause: messageDelayLevel, do: '^Check the store first.*pending' }
54-newest-key: { arguments: [--version, 5.5.1], never: ['D6 '] }
55-tiered-store: {}
56-container: {}
57-renamed-key: { at: ['broker-a.conf:7'], cause: haMaxGapNotInSync, do: 'haMaxGapNotInSync = 1073741824' }

# A group of DLedger on one machine, with a store that the next reboot empties: nobody will take its messages along.
58-dledger-trial: { at: ['broker-n0.conf:5'], cause: /tmp, do: '', never: ['D26 '] }
# One that is in use.
59-dledger-in-use: { at: ['broker-n0.conf:7'], cause: enableDLegerCommitLog, do: 'convert.*docs/leave-dledger.md' }

# Who reads which file.
66-file-that-no-container-mounts: { unchecked: ['a-s\.conf: it is unused'], checked: '1 broker' }
69-release-from-a-mount:
  at: ['broker.conf:4']
  cause: allAckInSyncStateSet
  do: allAckInSyncStateSet
  never: ['4\.4\.0']
  checked: 'release 5\.3\.3 .*apache/rocketmq:latest does not specify a release'
77-compose-reset: { at: ['compose.yaml:6'], cause: '"broker" has no NameServer address', do: 'NAMESRV_ADDR=namesrv:9876' }
79-compose-debug-file:
  at: ['compose.yaml:6']
  cause: 'not on a volume'
  do: 'Mount|mount'
  never: ['D32 ']
  unchecked: ['docker-compose\.debug\.yml: docker compose reads compose\.yaml here']
68-start-scripts:
  arguments: [--version, 4.9.7]
  at: ['start.cmd:2', 'start.sh:4']
  cause: 'without -c, so it does not read .*conf/broker.conf'
  do: '-c'
  never: [ExecStart]
  checked: '3 brokers, 1 NameServer'
65-pod-reads-file-of-its-node: { checked: '1 broker as release 4\.9\.7' }
63-image-from-a-mirror:
  at: ['compose.yaml:10']
  cause: '"a" and "b" store their messages in the same folder'
  do: needs its own
  also: ['D84 ']
74-service-without-command: { at: ['compose.yaml:3'], cause: '"broker" has no command', do: 'sh mqbroker -c /home', unchecked: ['mounts it'] }
78-pod-without-nameserver: { at: ['mq.yaml:26'], cause: '"broker" has no NameServer address', do: 'NAMESRV_ADDR, value: "ns:9876"' }

# The cause before its consequences.
62-slip-in-the-mode-line: { at: ['broker.conf:7'], cause: 'space at the end of enableControllerMode', do: 'Remove the space' }
75-mixed-separators:
  at: ['broker.conf:9']
  cause: 'commas in controllerAddr'
  do: semicolons
  also: ['Only 10\.20\.0\.130:9770 works.*While 10\.20\.0\.130:9770 is down']
  never: [never comes online]
67-groups-of-one:
  at: ['broker-1.conf:2']
  cause: 'each of the 3 brokers has a different brokerName'
  do: 'left out the files of replicas.*one group by giving them the same brokerName'
73-proxy-json:
  at: ['rmq-proxy.json:3']
  cause: 'the brokers belong to c'
  do: '"rocketMQClusterName": "c"'
  also: ['brokerIP1 = 0\.0\.0\.0']
71-damaged-tables:
  arguments: [--store, 'broker.conf=71-damaged-tables/store']
  at: ['broker.conf:6']
  cause: 'store/config/delayOffset\.json and its \.bak'
  do: 'readable copy'
  also: ['exits at start with code 253']
72-epoch-file-is-a-folder:
  arguments: [--store, 'broker.conf=72-epoch-file-is-a-folder/store']
  at: ['broker.conf:10']
  cause: 'epoch is a folder'
  do: 'storePathEpochFile = /data/a/epoch/epochFileCheckpoint'
  also: ['No epoch is saved']
80-one-bad-file:
  at: ['broker-b.conf:6']
  cause: 'damaged \\u escape'
  do: 'Write /'
  also: ['the file cannot be read', 'brokerIP1 = 0\.0\.0\.0']
  never: [DefaultCluster]
76-clusterName:
  arguments: [--version, 5.1.4]
  at: ['broker.conf:1']
  cause: 'clusterName = prod has no effect: the correct key is brokerClusterName'
  do: 'brokerClusterName = prod'
  also: ['uses DefaultCluster for brokerClusterName']
  never: [was added in]
64-proxy-unsigned/plain-acl:
  arguments: [--version, 5.2.0]
  at: ['rmq-proxy.json:1']
  cause: '"enableAclRpcHookForClusterMode" is not true.*aclEnable'
  do: 'enableAclRpcHookForClusterMode.*conf/tools\.yml'
  also: ['exits with code 1']
  never: [Zt7Qp0sLw3]
64-proxy-unsigned/no-credentials:
  arguments: [--version, 5.5.0]
  at: ['rmq-proxy.json:1']
  cause: 'no account to sign requests with'
  do: 'innerClientAuthenticationCredentials'
  never: [q7Vt2Lm9xR]

# What people ask about first clusters in controller mode.
86-misspelt-program:
  at: ['compose.yaml:4']
  cause: '"ns" is started with mqnameserver, but its image has no such program'
  do: 'Use mqnamesrv\.'
  also: ['started with mqborker', 'brokerIP1 = 0\.0\.0\.0']
87-names-in-chinese:
  at: ['stock-2.conf:2']
  cause: 'has brokerClusterName = 库存 here, but 订单 in'
  do: 'typo'
81-role-in-controller-mode:
  at: ['broker.conf:3']
  cause: 'brokerRole = ASYNC_MASTER in controller mode'
  do: 'allAckInSyncStateSet.*false, it responds immediately'
  also: ['shown as SYNC_MASTER']
82-lone-slave:
  arguments: [--version, 5.1.0]
  at: ['broker.conf:1']
  cause: 'brokerIP1 is not set, but 5\.1\.0 controllers identify a broker by its address'
  do: 'stable address.*electMaster'
  also: ['starts as a slave']
83-store-of-another-group:
  arguments: [--version, 5.1.4, --store, 'stock-2.conf=83-store-of-another-group/store']
  at: ['stock-2.conf:2']
  cause: 'brokerName = stock, but .*brokerIdentity contains returns'
  do: 'its own storePathRootDir'
  also: ['is different', 'placeholder not replaced: brokerIP1 = xxxx']
  never: [is also announced by]
84-nameservers-on-one-machine:
  at: ['namesrv-1.conf:1']
  cause: 'port 9876 is used twice .* as the NameServer port of'
  do: 'each NameServer a listenPort.*namesrvAddr'
  never: [listen ports of brokers]
85-operator-image:
  at: ['mq.yaml:6']
  cause: '"ns" uses the image apache/rocketmq:5\.2\.0, which does not start a server by itself'
  do: 'build-namesrv-image\.sh 5\.2\.0'
  also: ['build-broker-image\.sh 5\.2\.0 in images/broker/alpine']

# What a release does wrong with these settings.
70-bugs-of-a-release/strategy:
  arguments: [--version, 5.3.0]
  at: ['broker.conf:8']
  cause: 'exits at start if its file sets an authentication strategy'
  do: 'Remove authenticationStrategy'
  never: [m4Wc8Rk1zN]
70-bugs-of-a-release/behind-a-proxy:
  arguments: [--version, 5.3.3]
  at: ['broker.conf:10']
  cause: 'behind a proxy receive no messages when authorization is enabled on the brokers'
  do: 'authorize clients in the proxy'
  never: [m4Wc8Rk1zN]
88-folded-command: { at: ['compose.yaml:6'], cause: 'drops ";ns-b:9876', do: 'conf/broker\.conf"\]$' }
89-unpublished-ha-port: { at: ['compose.yaml:6'], cause: '"master" announces 10\.0\.0\.5:10912 to slave', do: '"10912:10912"' }

# Known issues that a setting triggers.
90-compressed-registration:
  arguments: [--from, 4.9.7, --version, 5.3.3]
  at: ['broker-a-s.conf:9', 'broker-a.conf:9']
  cause: '"boot success" but is missing from the routes'
  do: 'Remove compressedRegister'
91-dash-in-a-peer:
  arguments: [--version, 4.7.1]
  at: ['broker-n0.conf:6']
  cause: 'exits at start .* dash'
  do: 'without dashes'
  also: ['fixed in 4\.8\.0']
92-accounts-and-replicas:
  arguments: [--version, 4.5.0]
  at: ['broker-n0.conf:8']
  cause: 'refuses its replicas'
  do: '4\.5\.1 has the fix'
  also: ['fixed in 4\.5\.1']
  never: ['dash(?!board)']

# Values that other files supply.
95-configmap-from-files:
  at: ['conf/broker-a.properties:5']
  cause: 'brokerIP2 is not set'
  do: 'Set brokerIP2'
  never: ['^D13 ', '^D18 ']
  checked: '2 brokers as release 4\.9\.7'
96-hosts-in-an-array:
  at: ['install.sh:17']
  cause: '9877.*9878'
  do: 'controller'
  also: ['never comes online']
  never: [diskSpaceCleanForciblyRatio]
97-ansible-inventory:
  at: ['roles/broker/templates/broker.conf.j2:2']
  cause: 'SLAVE with brokerId 0'
  do: 'brokerId of 1 or higher'

# Where the files cannot be followed to the end.
105-controller-from-a-namesrv-file:
  at: ['conf/namesrv-n0.conf:3']
  cause: 'only one controller'
  do: 'three controllers'
  also: ['enableControllerInNamesrv = true is a key for a NameServer.* no effect']
  never: ['^D19 ', '^D31 ']
  checked: '1 NameServer, 1 controller, 1 broker'
106-marker-replaced-by-sed: { checked: '2 brokers as release 4\.9\.7' }
107-containers-from-a-loop:
  at: ['up.sh:6']
  cause: 'only one controller'
  do: 'three controllers'
  unchecked: ['up\.sh: the script decides at run time which servers']
  checked: '1 NameServer, 1 controller, .* as release 5\.3\.2\.'
108-compose-passed-over:
  at: ['compose.yaml:11']
  cause: '"broker-main" and "broker-copy" store their messages in the same folder'
  do: 'needs its own'
  unchecked: ['the image decides what nameserver reads', 'assumed to read', 'assumed to read']

# Findings that caution must not hide.
peers-name-no-container:
  at: ['n0.conf:5']
  cause: 'n0 runs in log0, but is listed at log1.* log3, and no container has that name'
  do: 'its own container'
finding-lost-to-sed:
  at: ['master.conf:4']
  cause: 'brokerIP2 is not set \(assuming that .*up\.sh:3 does not change'
  do: 'Set brokerIP2'
  unchecked: ['up\.sh: .* not among these files']

# Mistakes that only show when facts are combined.
132-sample-files-of-the-image:
  at: ['compose.yaml:3']
  cause: 'not on a volume'
  do: 'mount a volume'
  also: ['D18 SYNC_MASTER', 'D33 .*every copy']
133-address-of-the-wrong-container: { at: ['broker.conf:2'], cause: 'brokerIP1 .* NameServer "names"', do: '172\.30\.5\.20' }
134-replicas-without-a-name: { at: ['broker.conf:1'], cause: 'brokerName .* 3 copies', do: 'same brokerName' }
135-one-user-two-passwords:
  at: ['broker-a-s.conf:12']
  cause: 'different passwords'
  do: 'same password'
  never: [example-spring, example-winter]
137-setting-with-a-known-issue: { arguments: [--version, 5.5.1], at: ['broker.conf:8'], cause: forceRegister=false, do: default }
139-commas-between-unknown-hosts: { at: ['install.sh:7'], cause: 'commas in controllerAddr', do: semicolons, never: [assuming] }
