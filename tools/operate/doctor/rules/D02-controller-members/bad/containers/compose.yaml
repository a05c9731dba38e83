services:
  controller0:
    image: apache/rocketmq:5.3.3
    command: sh mqcontroller -c /etc/mq.conf
    volumes: ['./n0.conf:/etc/mq.conf', 'controller0:/home/rocketmq/store']
  controller1:
    image: apache/rocketmq:5.3.3
    command: sh mqcontroller -c /etc/mq.conf
    volumes: ['./n1.conf:/etc/mq.conf', 'controller1:/home/rocketmq/store']
  controller2:
    image: apache/rocketmq:5.3.3
    command: sh mqcontroller -c /etc/mq.conf
    volumes: ['./n2.conf:/etc/mq.conf', 'controller2:/home/rocketmq/store']
volumes: { controller0: {}, controller1: {}, controller2: {} }
