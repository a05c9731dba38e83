apiVersion: v1
kind: Namespace
metadata:
  name: mq
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-conf
  namespace: mq
data:
  broker-a.conf: |
    brokerClusterName=ProdCluster
    brokerName=broker-a
    brokerId=0
    brokerRole=SYNC_MASTER
    flushDiskType=ASYNC_FLUSH
    autoCreateTopicEnable=false
  broker-a-s.conf: |
    brokerClusterName=ProdCluster
    brokerName=broker-a
    brokerId=1
    brokerRole=SLAVE
    flushDiskType=ASYNC_FLUSH
    autoCreateTopicEnable=false
  broker-b.conf: |
    brokerClusterName=ProdCluster
    brokerName=broker-b
    brokerId=0
    brokerRole=ASYNC_MASTER
    flushDiskType=ASYNC_FLUSH
    autoCreateTopicEnable=false
---
apiVersion: v1
kind: Service
metadata:
  name: namesrv
  namespace: mq
spec:
  clusterIP: None
  selector:
    app: namesrv
  ports:
    - port: 9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: namesrv
  namespace: mq
spec:
  serviceName: namesrv
  replicas: 2
  selector:
    matchLabels:
      app: namesrv
  template:
    metadata:
      labels:
        app: namesrv
    spec:
      containers:
        - name: namesrv
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqnamesrv"]
          ports:
            - containerPort: 9876
---
apiVersion: v1
kind: Service
metadata:
  name: broker-a
  namespace: mq
spec:
  clusterIP: None
  selector:
    app: broker-a
  ports:
    - port: 10911
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-a
  namespace: mq
spec:
  serviceName: broker-a
  replicas: 1
  selector:
    matchLabels:
      app: broker-a
  template:
    metadata:
      labels:
        app: broker-a
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: broker
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqbroker", "-c", "/home/rocketmq/conf/broker-a.conf"]
          env:
            - name: NAMESRV_ADDR
              value: "namesrv-0.namesrv:9876;namesrv-1.namesrv:9876"
          ports:
            - containerPort: 10909
            - containerPort: 10911
            - containerPort: 10912
          volumeMounts:
            - name: conf
              mountPath: /home/rocketmq/conf
            - name: data
              mountPath: /home/rocketmq/store
      volumes:
        - name: conf
          configMap:
            name: rocketmq-conf
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 100Gi
---
apiVersion: v1
kind: Service
metadata:
  name: broker-a-s
  namespace: mq
spec:
  clusterIP: None
  selector:
    app: broker-a-s
  ports:
    - port: 10911
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-a-s
  namespace: mq
spec:
  serviceName: broker-a-s
  replicas: 1
  selector:
    matchLabels:
      app: broker-a-s
  template:
    metadata:
      labels:
        app: broker-a-s
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: broker
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqbroker", "-c", "/home/rocketmq/conf/broker-a-s.conf"]
          env:
            - name: NAMESRV_ADDR
              value: "namesrv-0.namesrv:9876;namesrv-1.namesrv:9876"
          ports:
            - containerPort: 10909
            - containerPort: 10911
            - containerPort: 10912
          volumeMounts:
            - name: conf
              mountPath: /home/rocketmq/conf
            - name: data
              mountPath: /home/rocketmq/store
      volumes:
        - name: conf
          configMap:
            name: rocketmq-conf
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 100Gi
---
apiVersion: v1
kind: Service
metadata:
  name: broker-b
  namespace: mq
spec:
  clusterIP: None
  selector:
    app: broker-b
  ports:
    - port: 10911
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker-b
  namespace: mq
spec:
  serviceName: broker-b
  replicas: 1
  selector:
    matchLabels:
      app: broker-b
  template:
    metadata:
      labels:
        app: broker-b
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: broker
          image: apache/rocketmq:4.9.7
          command: ["sh", "mqbroker", "-c", "/home/rocketmq/conf/broker-b.conf"]
          env:
            - name: NAMESRV_ADDR
              value: "namesrv-0.namesrv:9876;namesrv-1.namesrv:9876"
          ports:
            - containerPort: 10909
            - containerPort: 10911
            - containerPort: 10912
          volumeMounts:
            - name: conf
              mountPath: /home/rocketmq/conf
            - name: data
              mountPath: /home/rocketmq/store
      volumes:
        - name: conf
          configMap:
            name: rocketmq-conf
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 100Gi
