apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-config
  namespace: mq
data:
  broker-common.conf: |
    deleteWhen=04
    fileReservedTime=72
    flushDiskType=ASYNC_FLUSH
    brokerRole=SYNC_MASTER
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: NameService
metadata:
  name: name-service
  namespace: mq
spec:
  size: 2
  nameServiceImage: apacherocketmq/rocketmq-nameserver:4.9.7-alpine-operator-0.4.0
  storageMode: EmptyDir
  volumeClaimTemplates:
    - metadata:
        name: namesrv-storage
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Broker
metadata:
  name: orders
  namespace: mq
spec:
  size: 2
  replicaPerGroup: 1
  nameServers: ""
  brokerImage: apacherocketmq/rocketmq-broker:4.9.7-alpine-operator-0.4.0
  allowRestart: true
  storageMode: StorageClass
  volumes:
    - name: broker-config
      configMap:
        name: broker-config
        items:
          - key: broker-common.conf
            path: broker-common.conf
  volumeClaimTemplates:
    - metadata:
        name: broker-storage
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 100Gi
