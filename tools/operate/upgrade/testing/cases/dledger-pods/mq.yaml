apiVersion: v1
kind: ConfigMap
metadata: { name: mq }
data:
  broker-0.conf: |
    brokerName = orders
    namesrvAddr = names-0.names:9876
    storePathRootDir = /data/store
    storePathCommitLog = /data/store/commitlog
    enableDLegerCommitLog = true
    dLegerGroup = orders
    dLegerPeers = n0-broker-0.broker:40911;n1-broker-1.broker:40911;n2-broker-2.broker:40911
    dLegerSelfId = n0
  broker-1.conf: |
    brokerName = orders
    namesrvAddr = names-0.names:9876
    storePathRootDir = /data/store
    storePathCommitLog = /data/store/commitlog
    enableDLegerCommitLog = true
    dLegerGroup = orders
    dLegerPeers = n0-broker-0.broker:40911;n1-broker-1.broker:40911;n2-broker-2.broker:40911
    dLegerSelfId = n1
  broker-2.conf: |
    brokerName = orders
    namesrvAddr = names-0.names:9876
    storePathRootDir = /data/store
    storePathCommitLog = /data/store/commitlog
    enableDLegerCommitLog = true
    dLegerGroup = orders
    dLegerPeers = n0-broker-0.broker:40911;n1-broker-1.broker:40911;n2-broker-2.broker:40911
    dLegerSelfId = n2
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: broker }
spec:
  serviceName: broker
  replicas: 3
  selector: { matchLabels: { app: broker } }
  template:
    metadata: { labels: { app: broker } }
    spec:
      containers:
        - name: broker
          image: example/rocketmq-broker:4.9.4
          command: [sh, -c, 'sh mqbroker -c /conf/$HOSTNAME.conf']
          volumeMounts:
            - { name: conf, mountPath: /conf }
            - { name: data, mountPath: /data }
      volumes:
        - { name: conf, configMap: { name: mq } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: names }
spec:
  serviceName: names
  replicas: 1
  selector: { matchLabels: { app: names } }
  template:
    metadata: { labels: { app: names } }
    spec:
      containers:
        - { name: namesrv, image: 'apache/rocketmq:4.9.4', command: [sh, mqnamesrv] }
