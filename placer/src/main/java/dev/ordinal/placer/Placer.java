package dev.ordinal.placer;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.fit.Pools;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Call;
import dev.ordinal.placer.queue.Calls;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.placer.queue.Listing;
import dev.ordinal.placer.queue.Planner;
import dev.ordinal.placer.request.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The placer of one leader's term. For one thread. Its host passes it calls and records, submits
 * the commits of each round, and sends the answers. The order of these methods in a turn is: {@link
 * #setTime}, the clients' messages, {@link #observe} through the replica's last order ID, and
 * {@link #advance}.
 */
public final class Placer {
  /** How long a new leader keeps freed capacity for the calls that waited at the last one. */
  public static final long TAKEOVER_MILLIS = 2_000;

  /** The most calls of one stream that may be without an answer. */
  public static final int CALLS_MAX = 1 << 16;

  private static final long BUSY_PAUSE_MILLIS = 10;

  private final LongFunction<List<JournalRecord>> recordsAfter;
  private final SplittableRandom random;
  private final Pools pools;
  private final Planner planner;
  private final Calls calls;
  private final Orphans orphans;
  private final Map<Client.Name, Visit> streams = new LinkedHashMap<>();
  private final Set<Visit> recalling = new LinkedHashSet<>();
  private @Nullable Round round;
  private long answeredThrough;
  private long now;
  private long pausedUntil = Long.MIN_VALUE;

  /**
   * The store as the placer reads it.
   *
   * @param recordsAfter gives at least the next record, or throws {@link NotRetained}
   * @param order an order ID that includes all commits of earlier leaders
   */
  public record Source(
      SnapshotReader rows, LongFunction<List<JournalRecord>> recordsAfter, long order) {}

  /** See {@code Opening} in placement.proto. */
  public record Return(long answeredThrough, long resentThrough) {}

  private static final class Visit {
    final Client client;
    final Recall recall;
    long lastId;

    Visit(Client client, Recall recall) {
      this.client = client;
      this.recall = recall;
    }
  }

  /** {@code bytesMax}: of its pools, indexes and calls together. */
  public Placer(Source source, long seed, long bytesMax) {
    this.recordsAfter = source.recordsAfter;
    this.random = new SplittableRandom(seed);
    this.pools = new Pools(source.rows, source.order, random.split());
    this.planner = new Planner(pools, random.split(), bytesMax);
    this.calls = planner.calls();
    this.orphans = new Orphans(calls, this::isReturning);
    this.answeredThrough = source.order;
  }

  private boolean isReturning(Client.Name name) {
    Visit stream = streams.get(name);
    return stream != null && !stream.recall.isOver();
  }

  /**
   * Tells it that another placer may have had waiting calls.
   *
   * @param order the last placer has seen at least this order ID
   * @param beganAt when this replica became the leader
   */
  public void takeOver(long order, long beganAt) {
    planner.takeOver(order, beganAt + TAKEOVER_MILLIS);
  }

  /** {@code millis} is monotonic, and {@code slot} is the last one that the replica has applied. */
  public void setTime(long millis, long slot) {
    now = millis;
    calls.setTime(millis, slot);
    orphans.setTime(millis);
  }

  /**
   * Changes the limit on its memory. Beyond it, new calls are refused at once. From a quarter more,
   * the next upkeep also refuses the costliest of the waiting calls.
   */
  public void setBytesMax(long bytes) {
    calls.setBytesMax(bytes);
  }

  /** Begins a stream, and closes the client's earlier one. A client without an ID gets one. */
  public Client open(Client.Name name, Object credentials, List<Key> prefixes, Return from) {
    Client.Name known =
        name.id() == 0 ? new Client.Name(random.nextLong() | 1, name.identity()) : name;
    Visit earlier = streams.get(known);
    if (earlier != null) {
      close(earlier.client);
    }
    Recall recall = new Recall(known, from.answeredThrough, from.resentThrough, recordsAfter);
    Visit stream = new Visit(new Client(known, credentials, prefixes), recall);
    streams.put(known, stream);
    if (!recall.isRead()) {
      recalling.add(stream);
    }
    return stream.client;
  }

  /** Whether {@code client} is open, and its calls may be passed on yet. */
  public boolean accepts(Client client) {
    return !client.isClosed() && streamOf(client).recall.isRead();
  }

  private Visit streamOf(Client client) {
    return Objects.requireNonNull(streams.get(client.name()));
  }

  /** Takes a call of a client that it {@link #accepts}. */
  public void submit(Client client, long id, Request request) {
    Visit stream = streamOf(client);
    Call known = client.call(id);
    if (known != null) {
      calls.change(known, request);
    } else if (id > stream.lastId) {
      stream.lastId = id;
      boolean isResent = stream.recall.arrives(id);
      Answer earned = isResent ? stream.recall.answer(id, request) : null;
      if (earned != null) {
        orphans.forget(client.name(), id);
        calls.send(client, earned);
      } else if (client.calls().size() >= CALLS_MAX) {
        String why =
            "a stream may have %d calls without an answer; wait for some".formatted(CALLS_MAX);
        calls.send(client, Answer.of(id, Answer.Status.OVERLOADED, why));
      } else {
        calls.admit(client, id, request, isResent);
      }
    }
  }

  /** Answers a call that the host has found invalid or unauthorized. */
  public void reject(Client client, Answer answer) {
    Visit stream = streamOf(client);
    Call known = client.call(answer.id());
    if (known != null) {
      calls.end(known, answer);
    } else if (answer.id() > stream.lastId || answer.id() <= 0) {
      stream.lastId = Math.max(stream.lastId, answer.id());
      boolean isInDoubt =
          stream.recall.arrives(answer.id()) && stream.recall.mayHavePlaced(answer.id());
      String why =
          "the call may have been placed before it was sent again, but now " + answer.text();
      calls.send(client, isInDoubt ? Answer.of(answer.id(), Answer.Status.UNKNOWN, why) : answer);
    }
  }

  /** Withdraws a call, unless it has been answered. */
  public void withdraw(Client client, long id) {
    Call call = client.call(id);
    if (call != null) {
      calls.withdraw(call);
    }
  }

  /** Deletes the rows of an answer that came too late. */
  public void undo(Client client, Answer placed) {
    if (orphans.size() < CALLS_MAX) {
      orphans.undo(client, placed);
    } else {
      String why = "too many placements are being undone; delete the rows yourself";
      calls.send(client, Answer.of(placed.id(), Answer.Status.OVERLOADED, why));
    }
  }

  /** Ends a stream, and its calls. */
  public void close(Client client) {
    if (!client.isClosed()) {
      client.close();
      recalling.remove(streams.remove(client.name()));
      List.copyOf(client.calls()).forEach(calls::abandon);
    }
  }

  /** Takes the next record of the journal. */
  public void observe(JournalRecord record) {
    planner.observe(record);
  }

  /** The last order ID that it has observed. */
  public long order() {
    return pools.order();
  }

  /** Whether commits are under way. */
  public boolean hasRound() {
    return round != null;
  }

  /** Ends the round if its results are known, which answers its calls. Returns whether it did. */
  public boolean endRound() {
    Round last = round;
    if (last == null || !last.isOverAt(pools.order())) {
      return false;
    }
    round = null;
    pausedUntil = last.end(planner) ? now + BUSY_PAUSE_MILLIS : pausedUntil;
    answeredThrough = pools.order();
    return true;
  }

  /** Ends the round if its results are known, and plans the next. Returns what to submit. */
  public List<Commit> advance() {
    List<Commit> commits = new ArrayList<>();
    planner.renewals().forEach(renewal -> commits.add(new Commit(null, renewal, _ -> {})));
    if (hasRound() && !endRound()) {
      return commits;
    }
    answeredThrough = pools.order();
    recalling.forEach(stream -> stream.recall.read(pools.order()));
    recalling.removeIf(stream -> stream.recall.isRead());
    if (now >= pausedUntil) {
      Round next = new Round(planner.plan(), calls, orphans);
      round = next.commits().isEmpty() ? null : next;
      commits.addAll(next.commits());
    }
    return commits;
  }

  /** When it should advance, unless a message, a record or a result comes first. */
  public long nextAdvanceAt() {
    if (round != null) {
      return Long.MAX_VALUE;
    }
    return Math.max(
        pausedUntil, recalling.isEmpty() && !orphans.hasDue() ? planner.nextPlanAt() : now);
  }

  /** Whether a record may let a waiting call go on. */
  public boolean awaitsRecords() {
    return round == null && calls.hasWaiting();
  }

  /** Whether it has more calls to try than a few rounds take, so that further ones should wait. */
  public boolean isBehind() {
    return calls.isBehind();
  }

  /** The clients that have got answers or turns since the last time. */
  public List<Client> takeNotified() {
    return calls.takeNotified();
  }

  /** See {@code PlaceReply} in placement.proto. It holds once the client's answers are taken. */
  public long answeredThrough(Client client) {
    Recall recall = streamOf(client).recall;
    return recall.isOver() ? answeredThrough : recall.answeredThrough();
  }

  /** Whether {@code client} will get no further answer unless it asks. */
  public boolean isDone(Client client) {
    return client.calls().isEmpty() && !orphans.owes(client);
  }

  /** Whether discarding it would lose nothing. */
  public boolean isIdle() {
    return streams.isEmpty() && round == null && orphans.size() == 0 && !calls.hasWork();
  }

  /** Up to {@code limit} of the waiting calls whose keys are in {@code keys}. */
  public Listing list(KeyRange keys, int limit) {
    return planner.list(keys, limit);
  }

  public Figures figures() {
    return planner.figures();
  }
}
