package dev.ordinal.placer.queue;

import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.fit.Pools;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The life of each call, from its arrival to its answer. {@link Planner} decides when it moves on.
 */
public final class Calls {
  /** A refusal that repeats this often, while the pools seem to allow the plan, is final. */
  private static final int REFUSALS_MAX = 32;

  /** After its deadline, a call is sent to a busy store this often. */
  private static final int POSTPONEMENTS_MAX = 100;

  private static final int PAUSES_MAX = 8;
  private static final long REST_MILLIS = 100;
  private static final long RETURN_MILLIS = 2_000;

  private static final int UNTRIED_MAX = 8_192;
  private static final int TURNS_PER_SLOT_BITS = 20;

  final Lines lines;
  final Reservations reservations;
  final Watches watches = new Watches();
  final Budget budget;

  /** Those that have begun to wait. */
  final NavigableSet<Call> byDeadline =
      new TreeSet<>(
          Comparator.<Call>comparingLong(call -> call.deadline)
              .thenComparingLong(call -> call.sequence));

  private final Pools pools;
  private final List<Call> arriving = new ArrayList<>();

  /** Those in a line that have not begun to wait. */
  private final List<Call> fresh = new ArrayList<>();

  private final List<Call> ending = new ArrayList<>();
  private final Set<Client> notified = new LinkedHashSet<>();
  private final Deque<Resting> resting = new ArrayDeque<>();

  /** By their marks, the calls of ended streams that keep their reservations. */
  private final SequencedMap<Value, Resting> abandoned = new LinkedHashMap<>();

  private @Nullable Needs lastNeeds;
  private long arrivingBytes;
  private long lastTurn;
  private long now;

  private record Resting(Call call, long until) {}

  Calls(Pools pools, Leases leases, long bytesMax) {
    this.pools = pools;
    Lines all = new Lines(pools);
    this.lines = all;
    this.reservations = new Reservations(pools, leases);
    this.budget = new Budget(bytesMax, () -> pools.bytes() + all.bytes());
  }

  /** Turns follow the slots of the log, so those of a new leader come after all earlier ones. */
  public void setTime(long millis, long slot) {
    now = millis;
    lastTurn = Math.max(lastTurn, slot << TURNS_PER_SLOT_BITS);
  }

  public void setBytesMax(long bytes) {
    budget.setBytesMax(bytes);
  }

  long now() {
    return now;
  }

  /** {@code isResent}: whether it may have a reservation from an earlier stream. */
  public void admit(Client client, long id, Request request, boolean isResent) {
    Call call = new Call(client, id, request, new Call.Arrival(++lastTurn, now));
    if (!budget.admit(call)) {
      send(client, budget.refusal(id));
      return;
    }
    client.calls.put(id, call);
    if (isResent) {
      inherit(call);
    }
    countNeeds(request);
    arriving.add(call);
  }

  /**
   * Takes over the reservation of the same call on an earlier stream, or under an earlier leader.
   */
  private void inherit(Call call) {
    Resting earlier = abandoned.remove(call.mark());
    if (earlier != null && earlier.call.client.name().equals(call.client.name())) {
      reservations.set(earlier.call, null);
    }
    if (earlier != null) {
      ending.add(earlier.call);
    }
    reservations.read(call, now);
  }

  /** Most calls share their needs with the one before, which the host then decodes only once. */
  private void countNeeds(Request request) {
    for (Task task : request.tasks()) {
      arrivingBytes += Objects.equals(task.needs(), lastNeeds) ? 0 : task.needs().bytes();
      lastNeeds = task.needs();
    }
  }

  /** Its stream has ended. Its reservation stays a little longer, in case its client returns. */
  public void abandon(Call call) {
    if (call.answer != null
        || call.isBeingPlaced
        || call.claim == null
        || abandoned.containsKey(call.mark())) {
      end(call, Answer.withdrawn(call.id));
    } else {
      call.answer = Answer.withdrawn(call.id);
      lines.leave(call);
      abandoned.put(call.mark(), new Resting(call, now + RETURN_MILLIS));
    }
  }

  /** Lets the calls go on whose rest is over. */
  void wakeResting() {
    while (!resting.isEmpty() && resting.getFirst().until <= now) {
      arriving.add(resting.removeFirst().call);
    }
    while (!abandoned.isEmpty() && abandoned.firstEntry().getValue().until <= now) {
      ending.add(abandoned.pollFirstEntry().getValue().call);
    }
  }

  /** When the next rest is over. */
  long nextWakeAt() {
    return Math.min(
        resting.isEmpty() ? Long.MAX_VALUE : resting.getFirst().until,
        abandoned.isEmpty() ? Long.MAX_VALUE : abandoned.firstEntry().getValue().until);
  }

  /** When the next rest or wait is over. A call that is in no line cannot expire. */
  long nextDueAt() {
    return Math.min(
        nextWakeAt(),
        byDeadline.stream()
            .filter(call -> call.line != null)
            .mapToLong(call -> call.deadline)
            .findFirst()
            .orElse(Long.MAX_VALUE));
  }

  /** Gives a call other needs. */
  public void change(Call call, Request newer) {
    call.request = call.request.withNeedsOf(newer);
    countNeeds(newer);
    if (call.line != null) {
      postpone(call);
    }
  }

  /** Has it join the line that suits it, in the next round. */
  void postpone(Call call) {
    if (call.line != null) {
      lines.leave(call);
      arriving.add(call);
    }
  }

  /** It gets {@code answer} when its reservation is gone, unless it is being placed, and is. */
  public void end(Call call, Answer answer) {
    if (call.answer == null) {
      call.answer = answer;
      lines.leave(call);
      if (!call.isBeingPlaced) {
        ending.add(call);
      }
    }
  }

  /** The client no longer wants it. */
  public void withdraw(Call call) {
    call.wasWithdrawn = true;
    end(call, Answer.withdrawn(call.id));
  }

  /** Answers the ending calls that have no reservation, and plans the release of the others. */
  void finishEnding(Plan plan) {
    List<Call> all = List.copyOf(ending);
    ending.clear();
    for (Call call : all) {
      if (call.claim == null) {
        finish(call, Objects.requireNonNull(call.answer));
      } else {
        reservations.release(call, plan);
        ending.add(call);
      }
    }
  }

  private void finish(Call call, Answer answer) {
    call.answer = answer;
    call.client.calls.remove(call.id);
    budget.end(call);
    if (call.isWaiting) {
      watches.remove(call);
      byDeadline.remove(call);
    }
    send(call.client, answer);
  }

  /** Sends an answer that belongs to no pending call. */
  public void send(Client client, Answer answer) {
    client.send(answer);
    notified.add(client);
  }

  /** The clients that have got something to send since the last time. */
  public List<Client> takeNotified() {
    List<Client> all = List.copyOf(notified);
    notified.clear();
    return all;
  }

  void joinLines() {
    for (Call call : arriving) {
      if (call.answer == null) {
        lines.join(call);
        if (!call.isWaiting) {
          begin(call);
        }
      }
    }
    arriving.clear();
    arrivingBytes = 0;
  }

  private void begin(Call call) {
    fresh.add(call);
    if (call.claim != null) {
      // Until now, its reservation seemed to be another scheduler's, which yields to nobody.
      lines.wakeAbove(call.priority);
    }
  }

  /** Lets the calls of parked lines begin to wait. */
  void beginWaits() {
    for (Call call : fresh) {
      if (call.line != null && call.line.parking != null) {
        boolean _ = beginWait(call);
      }
    }
    fresh.removeIf(call -> call.line == null || call.isWaiting);
  }

  /**
   * Checks what a transaction would have checked for a call that does not fit, and watches it from
   * now on. Returns whether it is still in its line.
   */
  boolean beginWait(Call call) {
    if (call.isWaiting) {
      return true;
    }
    call.isWaiting = true;
    watches.add(call);
    byDeadline.add(call);
    boolean hasMemory = budget.beginWait(call);
    Answer verdict = Watches.verdict(call, this::read);
    if (call.line != null) {
      // The budget counts the needs once for the line, so its calls must not keep copies.
      call.request = call.request.withNeeds(call.line.gang().tasks());
    }
    if (verdict != null || (!hasMemory && call.deadline > now)) {
      end(call, verdict == null ? budget.refusal(call.id) : verdict);
      return false;
    }
    if (call.deadline > now) {
      call.client.send(new Client.Turn(call.id, call.turn));
      notified.add(call.client);
    }
    reread(call);
    return call.line != null;
  }

  private KeyState read(Key key) {
    Version version = pools.read(key);
    return version == null ? KeyState.DELETED : version.state();
  }

  /** Reads its reservation again, and postpones it if that is not as expected. */
  public void reread(Call call) {
    Claim before = call.claim;
    boolean wasBlocked = call.isBlocked;
    reservations.read(call, now);
    if (wasBlocked != call.isBlocked || !Objects.equals(before, call.claim)) {
      postpone(call);
    }
  }

  /** Ends the calls whose task has appeared or whose guard has failed, and notices lost claims. */
  void checkWatches() {
    watches
        .takeChanges()
        .forEach((call, states) -> {
          Answer verdict = Watches.verdict(call, states::get);
          if (verdict != null) {
            end(call, verdict);
          }
          if (call.request.reservationKeys().stream().anyMatch(states::containsKey)) {
            reread(call);
          }
        });
  }

  void beginPlacing(Call call) {
    lines.leave(call);
    call.isBeingPlaced = true;
  }

  /** Its placement has committed. */
  public void placed(Call call, Answer answer) {
    reservations.set(call, null);
    finish(call, answer);
  }

  /** Its placement has had no effect, and must not be tried again. */
  public void failed(Call call, Answer answer) {
    call.answer = call.answer == null ? answer : call.answer;
    retry(call);
  }

  /** Another scheduler was faster, or a name is taken by a row that is not a pool. */
  public void refused(Plan.Placing placing, Refusal.OnPool refusal) {
    pools.reload(refusal.key());
    if (!pools.hasChangedSinceSettled(refusal.key()) && ++placing.call().setbacks > REFUSALS_MAX) {
      failed(placing.call(), Answer.refused(placing.call().id, refusal.text()));
    } else {
      retry(placing.call());
    }
  }

  /**
   * The store could not take its placement now. Returns whether all calls should pause, so that it
   * keeps its turn. If that does not help, the cause is probably its own, and it steps aside.
   */
  public boolean postponed(Call call, String why) {
    if (++call.postponements > POSTPONEMENTS_MAX && call.deadline <= now) {
      failed(call, Answer.of(call.id, Answer.Status.OVERLOADED, why));
    } else if (call.postponements > PAUSES_MAX && call.answer == null) {
      call.isBeingPlaced = false;
      resting.addLast(new Resting(call, now + REST_MILLIS));
    } else {
      retry(call);
    }
    return call.postponements <= PAUSES_MAX;
  }

  /** It is tried again, in a transaction of its own. */
  public void isolate(Call call) {
    call.isAlone = true;
    retry(call);
  }

  private void retry(Call call) {
    call.isBeingPlaced = false;
    (call.answer == null ? arriving : ending).add(call);
  }

  /**
   * A change of its reservation has had no effect. {@code why}: null if the store was only busy.
   */
  public void claimFailed(Call call, @Nullable String why) {
    reservations.distrustLease();
    reread(call);
    if (why != null && ++call.setbacks > REFUSALS_MAX) {
      end(call, Answer.refused(call.id, why));
    }
  }

  public boolean hasWaiting() {
    return !byDeadline.isEmpty();
  }

  /** Whether many calls have not been tried yet. */
  public boolean isBehind() {
    return arriving.size() + fresh.size() > UNTRIED_MAX || arrivingBytes > budget.eighth();
  }

  /** Whether a round would have something to do. */
  public boolean hasWork() {
    return !arriving.isEmpty() || !ending.isEmpty() || lines.hasWork();
  }
}
