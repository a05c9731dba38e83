services:
  broker:
    image: apache/rocketmq:5.3.3
    command: sh mqbroker -n 10.0.2.1:9876
    network_mode: host
    mem_limit: 1g
    environment:
      JAVA_OPT_EXT: -Xms2g -Xmx2g
    volumes: ['messages:/home/rocketmq/store']
  growing:
    image: apache/rocketmq:5.3.3
    command: sh mqbroker -n 10.0.2.1:9876
    mem_limit: 1g
    environment:
      JAVA_OPT_EXT: -Xms512m -Xmx2g
    volumes: ['others:/home/rocketmq/store']
volumes:
  others:
  messages:
