package dev.ordinal.client.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Content;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.ModelJournal;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Patient;
import dev.ordinal.client.Row;
import dev.ordinal.client.ScriptedStore;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reads that are under way together share calls, and each is answered as if it were alone. */
@Timeout(60)
class SharedReadsTest {
  private static final int READS = 100;

  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore store = new ScriptedStore(journal);
  private final OrdinalClient client = Patient.connect(List.of(store.address()));

  @BeforeEach
  void putAllButTheLast() {
    Transaction.Builder rows = Transaction.blind();
    IntStream.range(0, READS - 1).forEach(i -> rows.put(key(i), Value.of("value " + i)));
    client.commit(rows.build()).orThrow();
  }

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  private static Key key(int number) {
    return Key.of("key %02d".formatted(number));
  }

  private List<CompletableFuture<Map<Key, Row>>> readAll() {
    return read(READS);
  }

  /** Begun in one go of the client's thread, so that they come together. */
  private List<CompletableFuture<Map<Key, Row>>> read(int count) {
    return store
        .callback(
            client,
            () ->
                IntStream.range(0, count)
                    .mapToObj(i -> client.snapshot().getAllAsync(List.of(key(i % READS))))
                    .toList())
        .join();
  }

  private static void assertAnswered(int number, CompletableFuture<Map<Key, Row>> read) {
    List<Content> found = read.join().values().stream().map(Row::content).toList();
    assertThat(found)
        .isEqualTo(number == READS - 1 ? List.of() : List.of(Value.of("value " + number)));
  }

  @Test
  void readsOfOneMomentShareACall() {
    List<CompletableFuture<Map<Key, Row>>> reads = readAll();
    IntStream.range(0, READS).forEach(i -> assertAnswered(i, reads.get(i)));
    assertThat(store.reads()).hasSize(1);
  }

  @Test
  void aRefusedReadEndsNoOther() {
    store.readBy(request -> {
      if (request.getKeysList().contains(Internals.bytes(key(7)))) {
        throw Status.INVALID_ARGUMENT.withDescription("not this key").asRuntimeException();
      }
      return journal.read(request);
    });
    List<CompletableFuture<Map<Key, Row>>> reads = readAll();
    for (int i = 0; i < READS; i++) {
      if (i == 7) {
        assertThat(reads.get(i)).failsWithin(Duration.ofSeconds(30));
      } else {
        assertAnswered(i, reads.get(i));
      }
    }
  }

  @Test
  void aReplyThatEndsEarlyLeavesNoReadWithoutItsRow() {
    store.readBy(SharedReadsTest.this::tenRows);
    List<CompletableFuture<Map<Key, Row>>> reads = readAll();
    IntStream.range(0, READS).forEach(i -> assertAnswered(i, reads.get(i)));
  }

  private ReadReply tenRows(ReadRequest request) {
    return rows(request, 10);
  }

  /** As a store does whose rows are large. */
  private ReadReply rows(ReadRequest request, int most) {
    ReadReply whole = journal.read(request);
    return whole.getRowsCount() <= most
        ? whole
        : whole.toBuilder()
            .clearRows()
            .addAllRows(whole.getRowsList().subList(0, most))
            .setContinuation(whole.getRows(most).getKey())
            .build();
  }

  @Test
  void readsShareACallAgainOnceTheirRowsAreSmall() {
    store.readBy(request -> rows(request, 1));
    readAll().forEach(CompletableFuture::join);
    store.readBy(journal::read);
    await()
        .until(() -> {
          store.reads().clear();
          readAll().forEach(CompletableFuture::join);
          return store.reads().size() == 1;
        });
  }

  @Test
  void noReadWaitsForAnswersToOthers() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    store.readBy(request -> {
      end.join();
      return journal.read(request);
    });
    List<CompletableFuture<Map<Key, Row>>> reads = read(10 * READS);
    await()
        .until(() ->
            store.reads().stream().distinct().mapToInt(ReadRequest::getKeysCount).sum()
                >= reads.size());
    end.complete(null);
    reads.forEach(CompletableFuture::join);
  }
}
