package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

public class ReportOwnLogTest extends ReplicaTestBase {
    @Test
    public void copiesTheLogThatItsEpochsAreAheadOf() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long copied = put(master, 1);
        put(master, 1);
        long end = put(promote(master, 2, 1L), 3);
        new EpochFileCache(file(2, "epochFileCheckpoint").getPath()).initCacheFromEntries(ha(master).getEpochEntries());
        DefaultMessageStore slave = open(2);
        copy(master, slave, copied);
        follow(slave, master);
        await("the whole log", () -> slave.getMaxPhyOffset() == end);
    }
}
