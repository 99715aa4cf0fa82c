package dev.ordinal.server.etcd.call;

import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Lets the linearizable reads that one event loop receives together share a read index. The index
 * is requested after the last of them has arrived, so it is valid for all. Used by that loop.
 */
final class ReadBatch {
  private final EtcdBackend backend;
  private final Executor loop;
  private List<ReadCallback> collected = new ArrayList<>();

  ReadBatch(EtcdBackend backend, Executor loop) {
    this.backend = backend;
    this.loop = loop;
  }

  /** {@code reader} is called on the event loop. */
  void add(ReadCallback reader) {
    collected.add(reader);
    if (collected.size() == 1) {
      loop.execute(this::request);
    }
  }

  private void request() {
    List<ReadCallback> readers = collected;
    collected = new ArrayList<>();
    backend
        .store()
        .read(
            ReadConsistency.LINEARIZABLE,
            0,
            ReadDeadline.after(backend.timeout()),
            new ReadCallback(
                order -> tell(readers, reader -> reader.ready().accept(order)),
                failure -> tell(readers, reader -> reader.failed().accept(failure))));
  }

  private void tell(List<ReadCallback> readers, Consumer<ReadCallback> result) {
    try {
      loop.execute(() -> readers.forEach(result));
    } catch (RejectedExecutionException stopping) {
      // The connections have closed with their event loop.
    }
  }
}
