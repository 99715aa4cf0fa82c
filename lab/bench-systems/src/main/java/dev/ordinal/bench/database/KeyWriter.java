package dev.ordinal.bench.database;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Writes the keys and the prior commits that every system has before its schedulers start. The
 * other operations belong to rows that a {@link DatabaseSystem} does not have.
 */
public final class KeyWriter implements Driver {
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Consumer<Map<Key, Value>> write;
  private final Runnable disconnect;

  /** {@code write} creates or replaces rows in one transaction, and blocks until it is durable. */
  public KeyWriter(Consumer<Map<Key, Value>> write, Runnable disconnect) {
    this.write = write;
    this.disconnect = disconnect;
  }

  @Override
  public CompletableFuture<?> create(Map<Key, Value> rows) {
    return CompletableFuture.runAsync(() -> write.accept(rows), thread);
  }

  @Override
  public CompletableFuture<?> put(Key key, Value value) {
    return create(Map.of(key, value));
  }

  @Override
  public CompletableFuture<?> delete(Key key) {
    throw onlyWrites();
  }

  @Override
  public CompletableFuture<Known> read(Key key) {
    throw onlyWrites();
  }

  @Override
  public CompletableFuture<List<Known>> transact(List<Known> read, Map<Key, Value> writes) {
    throw onlyWrites();
  }

  @Override
  public CompletableFuture<?> update(Key key, Value value) {
    throw onlyWrites();
  }

  @Override
  public CompletableFuture<?> updatePlainly(Key key, Value value) {
    throw onlyWrites();
  }

  @Override
  public void watch(Key prefix, Consumer<Value> changed) {
    throw onlyWrites();
  }

  private static UnsupportedOperationException onlyWrites() {
    return new UnsupportedOperationException("the driver of a database only creates and puts");
  }

  @Override
  public void close() {
    thread.shutdown();
    disconnect.run();
  }
}
