package org.apache.rocketmq.store.ha.autoswitch;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

public class DurableEpochFileTest extends ReplicaTestBase {
    @Test
    public void emptiedFileLosesNoEpoch() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 1);
        crash(promote(master, 2, 1L));
        Files.write(file(1, "epochFileCheckpoint").toPath(), new byte[0]);
        assertEquals(ha(master).getEpochEntries(), ha(open(1)).getEpochEntries());
    }

    @Test
    public void neverOverwritesTheFileInPlace() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        Path former = Files.createLink(file(1, "former").toPath(), file(1, "epochFileCheckpoint").toPath());
        byte[] contents = Files.readAllBytes(former);
        put(master, 1);
        promote(master, 2, 1L);
        assertArrayEquals(contents, Files.readAllBytes(former));
    }
}
