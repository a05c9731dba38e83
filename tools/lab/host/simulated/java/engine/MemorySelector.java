package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import switchlab.kernel.BusyLoops;
import switchlab.kernel.Scheduler;

/** The selector for simulated channels. */
final class MemorySelector extends AbstractSelector {
  interface Source {
    int readyOps();

    Watchers watchers();
  }

  /** The keys with which a channel is registered. */
  static final class Watchers {
    private final List<Key> keys = new ArrayList<>(1);

    void wake() {
      for (Key key : keys) LockSupport.unpark(key.selector().waiter);
    }
  }

  private final List<Key> keys = new ArrayList<>();
  private final Set<SelectionKey> selected = new LinkedHashSet<>();
  private Thread waiter;
  private boolean isWoken;

  MemorySelector() {
    super(SelectorProvider.provider());
  }

  @Override
  protected SelectionKey register(AbstractSelectableChannel channel, int ops, Object attachment) {
    Key key = new Key((Source) channel);
    key.interestOps(ops).attach(attachment);
    keys.add(key);
    key.source.watchers().keys.add(key);
    return key;
  }

  @Override
  public int select(long timeoutMillis) {
    long end = timeoutMillis == 0 ? Long.MAX_VALUE : Scheduler.now() + timeoutMillis * MILLISECOND;
    if (!isOpen()) throw new ClosedSelectorException();
    BusyLoops.spin();
    int ready;
    while ((ready = poll()) == 0
        && !isWoken
        && Scheduler.now() < end
        && !Thread.currentThread().isInterrupted()) {
      waiter = Thread.currentThread();
      LockSupport.parkNanos(end - Scheduler.now());
      waiter = null;
    }
    isWoken = false;
    return ready;
  }

  @Override
  public int select() {
    return select(0);
  }

  @Override
  public int selectNow() {
    isWoken = true;
    return select(0);
  }

  @Override
  public Selector wakeup() {
    isWoken = true;
    LockSupport.unpark(waiter);
    return this;
  }

  @Override
  public Set<SelectionKey> keys() {
    return new LinkedHashSet<>(keys);
  }

  @Override
  public Set<SelectionKey> selectedKeys() {
    return selected;
  }

  @Override
  protected void implCloseSelector() {
    wakeup();
  }

  private int poll() {
    if (!cancelledKeys().isEmpty()) {
      keys.removeAll(cancelledKeys());
      selected.removeAll(cancelledKeys());
      cancelledKeys().clear();
    }
    int count = 0;
    for (Key key : keys) {
      key.ready = key.interest & key.source.readyOps();
      if (key.ready == 0) continue;
      selected.add(key);
      count++;
    }
    return count;
  }

  private final class Key extends AbstractSelectionKey {
    private final Source source;
    private int interest;
    private int ready;

    Key(Source source) {
      this.source = source;
    }

    @Override
    public SelectableChannel channel() {
      return (SelectableChannel) source;
    }

    @Override
    public MemorySelector selector() {
      return MemorySelector.this;
    }

    @Override
    public int interestOps() {
      return interest;
    }

    @Override
    public SelectionKey interestOps(int ops) {
      interest = ops;
      return this;
    }

    @Override
    public int readyOps() {
      return ready;
    }
  }
}
