# 5.5.1 store org/apache/rocketmq/store/ha/GroupTransferService.java
47a\
    /** The master epoch in which each request began to wait. It is constant outside controller mode. */\
    private final java.util.Map<CommitLog.GroupCommitRequest, Long> epochs = new java.util.concurrent.ConcurrentHashMap<>();
54a\
        this.epochs.put(request, this.defaultMessageStore.getStateMachineVersion());
140a\
                // Once the broker has been replaced, replicas may reach the offset with other messages.\
                Long epoch = this.epochs.remove(req);\
                transferOK &= epoch != null && epoch == this.defaultMessageStore.getStateMachineVersion();\
                transferOK &= !this.defaultMessageStore.getBrokerConfig().isEnableControllerMode()\
                    || this.defaultMessageStore.getMessageStoreConfig().getBrokerRole() != org.apache.rocketmq.store.config.BrokerRole.SLAVE;
