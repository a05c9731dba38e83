# 5.5.1 store org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.java
108a\
                    // Build on a report that is still pending, so that this one does not add the slave that it removed.\
                    if (this.isSynchronizingSyncStateSet) {\
                        newSyncStateSet.retainAll(this.remoteSyncStateSet);\
                    }
111,112d
