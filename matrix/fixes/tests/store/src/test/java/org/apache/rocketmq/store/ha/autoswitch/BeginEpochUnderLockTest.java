package org.apache.rocketmq.store.ha.autoswitch;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

public class BeginEpochUnderLockTest extends ReplicaTestBase {
    @Test
    public void replicatesWhatArrivesWhileTheEpochBegins() throws Exception {
        DefaultMessageStore master = open(1);
        AtomicBoolean isSlow = new AtomicBoolean();
        lead(master, new EpochFileCache() {
            @Override
            public boolean appendEntry(EpochEntry entry) {
                if (isSlow.get()) {
                    put(master, 1);
                    UtilAll.sleep(2000);
                }
                return super.appendEntry(entry);
            }
        });
        DefaultMessageStore slave = follow(open(2), master);
        awaitEntries(slave, 1);

        isSlow.set(true);
        ha(master).changeToMasterWhenLastRoleIsMaster(2);
        assertReplicates(master, slave);
    }

    @Test
    public void leavesAnEpochThatEndsAsTheConnectionEntersIt() throws Exception {
        DefaultMessageStore master = open(1);
        lead(master, new EpochFileCache() {
            @Override
            public EpochEntry findEpochEntryByOffset(long offset) {
                EpochEntry found = super.findEpochEntryByOffset(offset);
                if (lastEpoch() == 1) {
                    ha(master).changeToMasterWhenLastRoleIsMaster(2);
                }
                return found;
            }
        });
        DefaultMessageStore slave = follow(open(2), master);
        awaitEntries(slave, 1);
        assertReplicates(master, slave);
    }

    private static void lead(DefaultMessageStore master, EpochFileCache epochs) throws Exception {
        FieldUtils.writeField(ha(master), "epochCache", epochs, true);
        put(promote(master, 1, 1L), 1);
    }

    private static void assertReplicates(DefaultMessageStore master, DefaultMessageStore slave) {
        long end = put(master, 1);
        await("the whole log", () -> slave.getMaxPhyOffset() == end);
        assertArrayEquals(log(master), log(slave));
        assertEquals(2, ha(slave).getLastEpoch());
        assertEquals(ha(master).getEpochEntries(), ha(slave).getEpochEntries());
    }
}
