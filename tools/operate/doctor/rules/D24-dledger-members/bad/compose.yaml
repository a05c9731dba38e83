services:
  names:
    image: apache/rocketmq:4.9.7
    command: sh mqnamesrv
  broker0:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    volumes: ['./n0.conf:/etc/mq.conf', 'broker0:/home/rocketmq/store']
  broker1:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    volumes: ['./n1.conf:/etc/mq.conf', 'broker1:/home/rocketmq/store']
  broker2:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    volumes: ['./n2.conf:/etc/mq.conf', 'broker2:/home/rocketmq/store']
volumes: { broker0: {}, broker1: {}, broker2: {} }
