package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchProgressRequest;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.simulation.conditions.Chance;
import io.grpc.CallOptions;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Watches a range from the first revision on. Every few seconds, and after each error, it resumes
 * on a random replica, after the last revision that a reply named. It checks previous values
 * itself.
 */
final class EtcdWatcher {
  private static final long STAY_MILLIS_MAX = 4_000;
  private static final long REST_MILLIS_MAX = 200;
  private static final long PROGRESS_MILLIS = 100;
  private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

  private static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  private final int number;
  private final Range range;
  private final EtcdMembers members;
  private final Chance chance;
  private final Map<String, KeyValue> present = new HashMap<>();
  private final List<JournalEntry> entries = new ArrayList<>();
  private long through;

  EtcdWatcher(int number, Range range, EtcdMembers members, Chance chance) {
    this.number = number;
    this.range = range;
    this.members = members;
    this.chance = chance;
  }

  /** Watches until the run ends. */
  void follow(LoadContext context) throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      stay(() -> context.end().getCount() == 0);
    }
  }

  /** Watches until it knows {@code last}. Call it after {@link #follow} has returned. */
  void finish(long last) throws InterruptedException {
    long until = System.nanoTime() + SILENCE_MAX.toNanos();
    while (through < last) {
      if (System.nanoTime() - until > 0) {
        throw new IllegalStateException(
            "watcher %d was told everything through %d, not %d".formatted(number, through, last));
      }
      stay(() -> through >= last);
    }
  }

  /** The revision through which it has all events. */
  long through() {
    return through;
  }

  private void stay(BooleanSupplier done) throws InterruptedException {
    long until =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(chance.between(1L, STAY_MILLIS_MAX));
    BlockingClientCall<WatchRequest, WatchResponse> call =
        ClientCalls.blockingBidiStreamingCall(
            members.any(chance),
            WatchGrpc.getWatchMethod(),
            CallOptions.DEFAULT.withDeadlineAfter(2 * STAY_MILLIS_MAX, TimeUnit.MILLISECONDS));
    try {
      call.write(create());
      while (System.nanoTime() - until < 0 && !done.getAsBoolean()) {
        if (chance.oneIn(8)) {
          call.write(PROGRESS);
        }
        readOne(call);
      }
    } catch (StatusException e) {
      EtcdMembers.requireFault(e.getStatus().asRuntimeException());
    } finally {
      call.cancel("the watcher moves on", null);
    }
  }

  private WatchRequest create() {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(EtcdTerms.start(range))
                .setRangeEnd(EtcdTerms.end(range))
                .setStartRevision(through + 1)
                .setPrevKv(true))
        .build();
  }

  private void readOne(BlockingClientCall<WatchRequest, WatchResponse> call)
      throws InterruptedException, StatusException {
    WatchResponse response;
    try {
      response = call.read(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException quiet) {
      call.write(PROGRESS);
      return;
    }
    if (response == null || response.getCanceled()) {
      throw new IllegalStateException("the store ended watcher %d: %s".formatted(number, response));
    }
    if (!response.getCreated()) {
      response.getEventsList().forEach(this::hear);
      through = response.getHeader().getRevision();
    }
  }

  private void hear(Event event) {
    SeenRow row = EtcdTerms.row(event.getKv());
    boolean isPut = event.getType() == Event.EventType.PUT;
    KeyValue before = isPut ? present.put(row.key(), event.getKv()) : present.remove(row.key());
    if (row.since() <= through
        || !event.getPrevKv().equals(before == null ? KeyValue.getDefaultInstance() : before)) {
      throw new IllegalStateException(
          "watcher %d knew revision %d and %s, and was told %s"
              .formatted(number, through, before, event));
    }
    List<JournalEntry.Effect> effects = new ArrayList<>();
    if (!entries.isEmpty() && entries.getLast().order() == row.since()) {
      effects.addAll(entries.removeLast().effects());
    }
    effects.add(new JournalEntry.Effect(row.key(), isPut ? row.content() : null));
    entries.add(new JournalEntry(row.since(), JournalEntry.ENDED, effects));
  }

  /** Events do not name their transactions, so the IDs come from {@code journal}. */
  Heard heard(List<JournalEntry> journal) {
    Map<Long, String> ids =
        journal.stream().collect(Collectors.toMap(JournalEntry::order, JournalEntry::id));
    List<JournalEntry> named =
        entries.stream()
            .map(
                it -> new JournalEntry(it.order(), ids.getOrDefault(it.order(), "?"), it.effects()))
            .toList();
    return new Heard(number, List.of(range), 0, named, through);
  }
}
