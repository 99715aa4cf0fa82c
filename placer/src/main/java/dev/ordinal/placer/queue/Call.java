package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.request.Request;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A call without an answer. It is in a {@link Line}, about to join one, being placed, or ending.
 */
public final class Call {
  /** The order in which calls get capacity. */
  static final Comparator<Call> ORDER = Call::compare;

  final Client client;
  final long id;
  final int priority;
  final long turn;

  /** Unique, unlike a turn that a client has sent. */
  final long sequence;

  final long arrivedAt;
  final long deadline;
  final long bytes;
  Request request;

  @Nullable Line line;
  @Nullable Claim claim;
  final Stall stall = new Stall();

  /** Set once it is ending. It is sent when the reservation is gone. */
  @Nullable Answer answer;

  /** Whether it has begun to wait: its keys are watched, and its deadline is known. */
  boolean isWaiting;

  /** Whether another row has the key of its reservation. */
  boolean isBlocked;

  boolean isBeingPlaced;
  boolean wasWithdrawn;

  /** In how many rounds it was due, but might have lost to a plan that came to nothing. */
  int doubts;

  /** How often the store has refused what was planned for it, since it last did not fit. */
  int setbacks;

  /** How often the store was too busy for its placement. */
  int postponements;

  /** Whether it gets a transaction of its own, because it may have spoiled a shared one. */
  boolean isAlone;

  Call(Client client, long id, Request request, Arrival arrival) {
    this.client = client;
    this.id = id;
    this.request = request;
    this.priority = request.waits().priority();
    this.turn = request.waits().turn() == 0 ? arrival.turn : request.waits().turn();
    this.sequence = arrival.turn;
    this.arrivedAt = arrival.millis;
    this.deadline = arrival.millis + request.waits().millis();
    this.bytes = request.bytes();
  }

  record Arrival(long turn, long millis) {}

  private static int compare(Call one, Call other) {
    if (one.priority != other.priority) {
      return Integer.compare(other.priority, one.priority);
    }
    return one.turn != other.turn
        ? Long.compare(one.turn, other.turn)
        : Long.compare(one.sequence, other.sequence);
  }

  public Client client() {
    return client;
  }

  public long id() {
    return id;
  }

  public Request request() {
    return request;
  }

  public boolean isAlone() {
    return isAlone;
  }

  public boolean wasWithdrawn() {
    return wasWithdrawn;
  }

  /** The value of the rows of its reservation, by which a new leader knows them. */
  public Value mark() {
    return Value.of("reserved for call %x:%d".formatted(client.name().id(), id));
  }

  boolean wantsToReserve() {
    return request.waits().reservations() != null && request.waits().millis() > 0 && !isBlocked;
  }
}
