Feature: What a master answers to an operator's requests at the edge of their rules

  Background:
    Given a group under one controller

  Rule: A master stores a valid topic as it was sent, and an invalid one not at all

    @id:requests-about-topics
    Scenario: a master refuses invalid topics and attributes, and changes only what a request names
      Then the master answers these requests
        | request                      | code    | with | response |
        | every request                |         | topic: Edge, defaultTopic: TBW102, readQueueNums: 2, writeQueueNums: 3, perm: 6, topicFilterType: SINGLE_TAG, order: false | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topic: ' ' | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topic: a b | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topic: TBW102 | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topic: rmq_sys_edge | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topic: RMQ_SYS_TRACE_TOPIC | |
        | UPDATE_AND_CREATE_TOPIC      | refused | topicFilterType: NO_TAG | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +unknown=1 | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +message.type=NONE | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: message.type=FIFO | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +message.type | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: -message.type | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: '+message.type=FIFO,+message.type=DELAY' | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +reserve.time=-2 | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +reserve.time=1h | |
        | GET_TOPIC_CONFIG             | refused | | |
        | UPDATE_AND_CREATE_TOPIC      | SUCCESS | attributes: '+message.type=FIFO,+reserve.time=-1,+queue.type=SimpleCQ' | |
        | GET_TOPIC_CONFIG             | SUCCESS | | readQueueNums: 2, writeQueueNums: 3, perm: 6, order: false, topicSysFlag: 0 |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +queue.type=BatchCQ | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: +cleanup.policy=DELETE | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: -queue.type | |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: '+message.type=DELAY,-message.type' | |
        | UPDATE_AND_CREATE_TOPIC      | SUCCESS | attributes: '+message.type=NORMAL,-reserve.time', topicFilterType: MULTI_TAG, order: true, topicSysFlag: 1 | |
        | GET_TOPIC_CONFIG             | SUCCESS | | attributes: {message.type: NORMAL, reserve.time: null, queue.type: SimpleCQ} |
        | GET_TOPIC_CONFIG             | SUCCESS | | topicFilterType: MULTI_TAG, order: true, topicSysFlag: 1, mappingDetail: null |
        | UPDATE_AND_CREATE_TOPIC      | refused | attributes: -reserve.time | |
        | UPDATE_AND_CREATE_TOPIC_LIST | refused | body: {topicConfigList: [{topicName: First}, {topicName: a b}]} | |
        | GET_TOPIC_CONFIG             | refused | topic: First | |
        | UPDATE_AND_CREATE_TOPIC_LIST | SUCCESS | body: {topicConfigList: [{topicName: First}, {topicName: Second, readQueueNums: 1}]} | |
        | GET_TOPIC_CONFIG             | SUCCESS | topic: Second | readQueueNums: 1, writeQueueNums: 16, perm: 6, topicFilterType: SINGLE_TAG |
        | DELETE_TOPIC_IN_BROKER       | refused | topic: ' ' | |
        | DELETE_TOPIC_IN_BROKER       | refused | topic: TBW102 | |
        | DELETE_TOPIC_IN_BROKER       | SUCCESS | topic: Unknown | |
        | DELETE_TOPIC_IN_BROKER       | SUCCESS | | |
        | GET_ALL_TOPIC_CONFIG         | SUCCESS | | topicConfigTable: {Edge: null, First: {perm: 6}, TBW102: {perm: 7}} |
        | GET_ALL_TOPIC_CONFIG         | SUCCESS | | topicConfigTable: {broker-a: {perm: 7}, SCHEDULE_TOPIC_XXXX: {readQueueNums: 18}} |

    @id:requests-about-system-topics
    Scenario: a master creates a system topic if validateSystemTopicWhenUpdateTopic is turned off
      Then the master answers these requests
        | request                 | code    | with | response |
        | UPDATE_BROKER_CONFIG    | SUCCESS | body: validateSystemTopicWhenUpdateTopic=false | |
        | every request           |         | topic: rmq_sys_edge, defaultTopic: TBW102, readQueueNums: 2, writeQueueNums: 2, perm: 6, topicFilterType: SINGLE_TAG | |
        | UPDATE_AND_CREATE_TOPIC | SUCCESS | | |
        | GET_TOPIC_CONFIG        | SUCCESS | | readQueueNums: 2 |

    @id:requests-about-statistics
    Scenario: a master counts the messages of a topic, and forgets that count with the topic
      Then the master answers these requests
        | request                 | code    | with | response |
        | every request           |         | topic: Edge, defaultTopic: TBW102, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicFilterType: SINGLE_TAG, statsName: TOPIC_PUT_NUMS, statsKey: Edge | |
        | UPDATE_AND_CREATE_TOPIC | SUCCESS | | |
        | VIEW_BROKER_STATS_DATA  | refused | | |
        | SEND_MESSAGE            | SUCCESS | producerGroup: edge, defaultTopicQueueNums: 1, queueId: 0, sysFlag: 0, bornTimestamp: 1, flag: 0, properties: '', reconsumeTimes: 0, body: first | queueOffset: 0 |
        | VIEW_BROKER_STATS_DATA  | SUCCESS | | statsMinute: {} |
        | DELETE_TOPIC_IN_BROKER  | SUCCESS | | |
        | VIEW_BROKER_STATS_DATA  | refused | | |

  Rule: A consumer group has the defaults for what an operator leaves out

    @id:requests-about-groups
    Scenario: a master completes a consumer group, refuses an invalid one, and forbids only the named topic
      Then the master answers these requests
        | request                                  | code    | with | response |
        | every request                            |         | group: edge, topic: Edge | |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP      | SUCCESS | body: {groupName: edge} | |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | | consumeEnable: true, consumeFromMinEnable: true, consumeBroadcastEnable: true |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | | consumeMessageOrderly: false, notifyConsumerIdsChangedEnable: true |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | | retryQueueNums: 1, retryMaxTimes: 16, groupRetryPolicy: {type: CUSTOMIZED} |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP      | refused | body: {groupName: edge, retryMaxTimes: many} | |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP      | refused | body: {groupName: edge, attributes: {+unknown: '1'}} | |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP      | SUCCESS | body: {groupName: edge, groupRetryPolicy: {type: EXPONENTIAL, exponentialRetryPolicy: {max: 9}}} | |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | | groupRetryPolicy: {type: EXPONENTIAL, exponentialRetryPolicy: {initial: 5000, max: 9}} |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP      | SUCCESS | body: {groupName: edge, subscriptionDataSet: [{topic: Edge, expression: a, version: 7}]} | |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | | subscriptionDataSet: [{topic: Edge, expression: a, version: 7}] |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST | SUCCESS | body: {groupConfigList: [{groupName: first}, {groupName: second, consumeEnable: false}]} | |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | SUCCESS | group: created | groupName: created |
        | GET_SUBSCRIPTIONGROUP_CONFIG             | refused | group: a b | |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG         | SUCCESS | | subscriptionGroupTable: {first: {}, second: {consumeEnable: false}, created: {}, a b: null} |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG         | SUCCESS | | subscriptionGroupTable: {TOOLS_CONSUMER: {}, CID_RMQ_SYS_TRANS: {}} |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | | group: edge, topic: Edge, readable: true |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | readable: false | readable: false |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | topic: Other | readable: true |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | | readable: false |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG         | SUCCESS | | forbiddenTable: {edge: {Edge: 4}} |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | readable: true | readable: true |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG         | SUCCESS | | forbiddenTable: {edge: null} |
        | UPDATE_AND_GET_GROUP_FORBIDDEN           | SUCCESS | readable: false | |
        | DELETE_SUBSCRIPTIONGROUP                 | SUCCESS | groupName: edge | |
        | DELETE_SUBSCRIPTIONGROUP                 | SUCCESS | groupName: unknown | |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG         | SUCCESS | | subscriptionGroupTable: {edge: null, first: {}}, forbiddenTable: {edge: null} |

  Rule: An offset belongs to one queue of an existing topic and consumer group

    @id:requests-about-offsets
    Scenario: a master refuses an incomplete offset, copies offsets, and deletes them with their group or topic
      Then the master answers these requests
        | request                             | code                         | with | response |
        | every request                       |                              | defaultTopic: TBW102, readQueueNums: 2, writeQueueNums: 2, perm: 6, topicFilterType: SINGLE_TAG | |
        | UPDATE_AND_CREATE_TOPIC             | SUCCESS                      | topic: Edge | |
        | UPDATE_AND_CREATE_TOPIC             | SUCCESS                      | topic: Other | |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS                      | body: {groupName: edge} | |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS                      | body: {groupName: copy} | |
        | every request                       |                              | consumerGroup: edge, topic: Edge, queueId: 0, commitOffset: 5 | |
        | GET_MAX_OFFSET                      | SUCCESS                      | | offset: 0 |
        | GET_MIN_OFFSET                      | SUCCESS                      | | offset: 0 |
        | GET_EARLIEST_MSG_STORETIME          | SUCCESS                      | | timestamp: -1 |
        | QUERY_CONSUMER_OFFSET               | QUERY_NOT_FOUND              | setZeroIfNotFound: false | |
        | UPDATE_CONSUMER_OFFSET              | SUBSCRIPTION_GROUP_NOT_EXIST | consumerGroup: unknown | |
        | UPDATE_CONSUMER_OFFSET              | TOPIC_NOT_EXIST              | topic: Unknown | |
        | UPDATE_CONSUMER_OFFSET              | refused                      | queueId: null | |
        | UPDATE_CONSUMER_OFFSET              | refused                      | commitOffset: null | |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS                      | commitOffset: 0 | |
        | QUERY_CONSUMER_OFFSET               | SUCCESS                      | setZeroIfNotFound: false | offset: 0 |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS                      | | |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS                      | queueId: 1, commitOffset: 7 | |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS                      | topic: Other | |
        | CLONE_GROUP_OFFSET                  | SUCCESS                      | srcGroup: edge, destGroup: copy, offline: true | |
        | GET_ALL_CONSUMER_OFFSET             | SUCCESS                      | | offsetTable: {Edge@copy: {0: 5, 1: 7}, Other@copy: null} |
        | CLONE_GROUP_OFFSET                  | SUCCESS                      | srcGroup: edge, destGroup: copy, offline: false, topic: Other | |
        | QUERY_CONSUMER_OFFSET               | SUCCESS                      | consumerGroup: copy, topic: Other | offset: 5 |
        | UPDATE_CONSUMER_OFFSET              | SUCCESS                      | commitOffset: 3 | |
        | QUERY_CORRECTION_OFFSET             | SUCCESS                      | compareGroup: edge | correctionOffsets: {0: 3} |
        | QUERY_TOPIC_CONSUME_BY_WHO          | SUCCESS                      | topic: Unknown | groupList: [] |
        | DELETE_SUBSCRIPTIONGROUP            | SUCCESS                      | groupName: copy, cleanOffset: false | |
        | GET_ALL_CONSUMER_OFFSET             | SUCCESS                      | | offsetTable: {Edge@copy: {}} |
        | DELETE_SUBSCRIPTIONGROUP            | SUCCESS                      | groupName: copy, cleanOffset: true | |
        | GET_ALL_CONSUMER_OFFSET             | SUCCESS                      | | offsetTable: {Edge@copy: null, Other@copy: null, Edge@edge: {0: 3}} |
        | DELETE_TOPIC_IN_BROKER              | SUCCESS                      | | |
        | GET_ALL_CONSUMER_OFFSET             | SUCCESS                      | | offsetTable: {Edge@edge: null, Other@edge: {0: 5}} |

  Rule: A pull needs the broker's consent, and is counted for its group

    @id:requests-about-pulls
    Scenario: a master counts the pulls of a group until it is deleted, and can refuse all but system groups
      Then the master answers these requests
        | request                             | code                   | with                                                                                                                                                                   | response           |
        | every request                       |                        | topic: Edge, defaultTopic: TBW102, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicFilterType: SINGLE_TAG                                                           |                    |
        | UPDATE_AND_CREATE_TOPIC             | SUCCESS                |                                                                                                                                                                        |                    |
        | SEND_MESSAGE                        | SUCCESS                | producerGroup: edge, defaultTopicQueueNums: 1, queueId: 0, sysFlag: 0, bornTimestamp: 1, flag: 0, properties: '', body: first                                          |                    |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS                | body: {groupName: edge}                                                                                                                                                |                    |
        | every request                       |                        | consumerGroup: edge, topic: Edge, queueId: 0, queueOffset: 0, maxMsgNums: 1, sysFlag: 6, commitOffset: 0, suspendTimeoutMillis: 2000, subscription: '*', subVersion: 0 |                    |
        | PULL_MESSAGE                        | SUCCESS                |                                                                                                                                                                        | nextBeginOffset: 1 |
        | VIEW_BROKER_STATS_DATA              | SUCCESS                | statsName: GROUP_GET_NUMS, statsKey: Edge@edge                                                                                                                         |                    |
        | DELETE_SUBSCRIPTIONGROUP            | SUCCESS                | groupName: edge                                                                                                                                                        |                    |
        | VIEW_BROKER_STATS_DATA              | refused                | statsName: GROUP_GET_NUMS, statsKey: Edge@edge                                                                                                                         |                    |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS                | body: {groupName: edge}                                                                                                                                                |                    |
        | UPDATE_BROKER_CONFIG                | SUCCESS                | body: rejectPullConsumerEnable=true                                                                                                                                    |                    |
        | PULL_MESSAGE                        | SUBSCRIPTION_NOT_EXIST |                                                                                                                                                                        |                    |
        | PULL_MESSAGE                        | SUCCESS                | consumerGroup: TOOLS_CONSUMER                                                                                                                                          | nextBeginOffset: 1 |
