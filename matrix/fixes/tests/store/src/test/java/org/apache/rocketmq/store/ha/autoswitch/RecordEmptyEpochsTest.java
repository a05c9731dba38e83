package org.apache.rocketmq.store.ha.autoswitch;

import java.util.Arrays;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class RecordEmptyEpochsTest extends ReplicaTestBase {
    @Test
    public void formerMasterDropsWhatItNeverReplicated() throws Exception {
        DefaultMessageStore first = promote(open(1), 1, 1L);
        DefaultMessageStore second = follow(open(2), first);
        await("the first epoch", () -> ha(second).getLastEpoch() == 1);
        promote(second, 2, 2L);
        first.putMessage(message("Unreplicated", 10, ""));
        put(second, 3);
        follow(first, second);
        await("equal logs", () -> Arrays.equals(log(first), log(second)));
        assertEquals(ha(second).getEpochEntries(), ha(first).getEpochEntries());
    }

    @Test
    public void slaveReplacesItsOwnEpochWithTheEmptyOnesOfItsMaster() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 2);
        DefaultMessageStore slave = follow(open(2), master);
        awaitEntries(slave, 2);
        put(promote(slave, 2, 2L), 1);
        promote(master, 3, 1L);
        put(promote(master, 4, 1L), 3);
        follow(slave, promote(master, 5, 1L));
        awaitEntries(slave, 5);
        assertEquals(ha(master).getEpochEntries(), ha(slave).getEpochEntries());
    }
}
