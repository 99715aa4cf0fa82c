package dev.ordinal.bench.zookeeper;

import dev.ordinal.bench.system.Attempts;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** A client of ZooKeeper: one session. */
final class ZooKeeperDriver implements Driver {
  private static final int SESSION_MILLIS = 30_000;
  private static final String ROOT = "/bench";
  private static final int ANY_VERSION = -1;

  private final ZooKeeper session;

  /** Returns when the session is there. */
  ZooKeeperDriver(String address) {
    CompletableFuture<Void> connected = new CompletableFuture<>();
    try {
      this.session =
          new ZooKeeper(
              address,
              SESSION_MILLIS,
              event -> {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                  connected.complete(null);
                }
              });
    } catch (IOException e) {
      throw new UncheckedIOException("no session with ZooKeeper at " + address, e);
    }
    connected.orTimeout(SESSION_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  /** The parent of all rows. */
  void createRoot() throws InterruptedException {
    try {
      session.create(ROOT, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException e) {
      throw new SystemFailure("ZooKeeper did not create %s: %s".formatted(ROOT, e.getMessage()));
    }
  }

  @Override
  public CompletableFuture<?> create(Map<Key, Value> rows) {
    List<Op> operations = new ArrayList<>();
    rows.forEach((key, value) ->
        operations.add(
            Op.create(
                path(key), value.toBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
    return commit(operations);
  }

  @Override
  public CompletableFuture<?> put(Key key, Value value) {
    CompletableFuture<Stat> written = new CompletableFuture<>();
    session.setData(
        path(key),
        value.toBytes(),
        ANY_VERSION,
        (code, _, _, stat) -> complete(written, code, () -> stat),
        null);
    return written;
  }

  @Override
  public CompletableFuture<?> insert(Key key, Value value) {
    CompletableFuture<String> created = new CompletableFuture<>();
    session.create(
        path(key),
        value.toBytes(),
        ZooDefs.Ids.OPEN_ACL_UNSAFE,
        CreateMode.PERSISTENT,
        (code, _, _, name) -> complete(created, code, () -> name),
        null);
    return created;
  }

  @Override
  public CompletableFuture<?> delete(Key key) {
    CompletableFuture<Key> deleted = new CompletableFuture<>();
    session.delete(
        path(key), ANY_VERSION, (code, _, _) -> complete(deleted, code, () -> key), null);
    return deleted;
  }

  /** A read alone may miss what another server has acknowledged; one behind a sync may not. */
  @Override
  public CompletableFuture<Known> read(Key key) {
    CompletableFuture<Known> row = new CompletableFuture<>();
    session.sync(
        path(key),
        (code, _, _) -> {
          if (code != Code.OK.intValue()) {
            complete(row, code, () -> new Known(key, ANY_VERSION));
          }
        },
        null);
    get(key, row);
    return row;
  }

  private void get(Key key, CompletableFuture<Known> row) {
    session.getData(
        path(key),
        false,
        (code, _, _, _, stat) -> complete(row, code, () -> new Known(key, stat.getVersion())),
        null);
  }

  @Override
  public CompletableFuture<List<Known>> transact(List<Known> read, Map<Key, Value> writes) {
    List<Op> operations = new ArrayList<>();
    read.forEach(row -> operations.add(Op.check(path(row.key()), (int) row.version())));
    writes.forEach(
        (key, value) -> operations.add(Op.setData(path(key), value.toBytes(), ANY_VERSION)));
    return commit(operations)
        .thenApply(results -> {
          List<Known> written = new ArrayList<>();
          for (Key key : writes.keySet()) {
            OpResult result = results.get(read.size() + written.size());
            Stat stat = ((OpResult.SetDataResult) result).getStat();
            written.add(new Known(key, stat.getVersion()));
          }
          return written;
        });
  }

  CompletableFuture<List<OpResult>> commit(List<Op> operations) {
    CompletableFuture<List<OpResult>> committed = new CompletableFuture<>();
    session.multi(
        operations, (code, _, _, results) -> complete(committed, code, () -> results), null);
    return committed;
  }

  /** ZooKeeper has no other way than the plain one. */
  @Override
  public CompletableFuture<?> update(Key key, Value value) {
    return updatePlainly(key, value);
  }

  /** The read needs no sync: if it is stale, the write is refused. */
  @Override
  public CompletableFuture<?> updatePlainly(Key key, Value value) {
    return Attempts.untilOneSucceeds(() -> {
      CompletableFuture<Known> row = new CompletableFuture<>();
      get(key, row);
      return row.thenCompose(read -> putIfUnchanged(read, value));
    });
  }

  private CompletableFuture<Boolean> putIfUnchanged(Known row, Value value) {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    session.setData(
        path(row.key()),
        value.toBytes(),
        (int) row.version(),
        (code, _, _, _) -> {
          if (code == Code.BADVERSION.intValue()) {
            written.complete(false);
          } else {
            complete(written, code, () -> true);
          }
        },
        null);
    return written;
  }

  /** ZooKeeper tells which row was changed; whoever wants the value has to read it. */
  @Override
  public void watch(Key prefix, Consumer<Value> changed) {
    watchTree(ROOT, event -> fetch(event, changed));
  }

  /** Returns when {@code watcher} gets every change under {@code root}. */
  void watchTree(String root, Watcher watcher) {
    CompletableFuture<String> watching = new CompletableFuture<>();
    session.addWatch(
        root,
        watcher,
        AddWatchMode.PERSISTENT_RECURSIVE,
        (code, _, _) -> complete(watching, code, () -> root),
        null);
    watching.join();
  }

  private void fetch(WatchedEvent event, Consumer<Value> changed) {
    if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
      session.getData(
          event.getPath(),
          false,
          (_, _, _, value, _) -> {
            if (value != null) {
              changed.accept(Value.of(value));
            }
          },
          null);
    }
  }

  private static <T> void complete(
      CompletableFuture<T> future, int code, Supplier<? extends T> value) {
    if (code == Code.OK.intValue()) {
      future.complete(value.get());
    } else {
      future.completeExceptionally(KeeperException.create(Code.get(code)));
    }
  }

  private static String path(Key key) {
    return "/" + key.text();
  }

  @Override
  public void close() {
    try {
      session.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
