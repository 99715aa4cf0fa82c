package dev.ordinal.placer.queue;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.fit.Pick;
import dev.ordinal.placer.fit.Pools;
import dev.ordinal.placer.fit.Sight;
import dev.ordinal.placer.fit.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which call has reserved what, and plans the changes. A call takes over the reservations of
 * calls behind it, and gives up all of its own if it needs one of a call ahead. So no calls ever
 * wait for each other in a circle.
 */
final class Reservations {
  private final Pools pools;
  private final Leases leases;
  private final Map<Key, Call> holders = new HashMap<>();
  private final NavigableSet<Call> calls = new TreeSet<>(Call.ORDER);

  Reservations(Pools pools, Leases leases) {
    this.pools = pools;
    this.leases = leases;
  }

  /** The calls that have a reservation, in their order. */
  NavigableSet<Call> calls() {
    return calls;
  }

  @Nullable Call holder(Key key) {
    return holders.get(key);
  }

  void set(Call call, @Nullable Claim claim) {
    Claim before = call.claim;
    if (before != null) {
      before.keys().forEach(key -> holders.remove(key, call));
      calls.remove(call);
    }
    call.claim = claim;
    if (claim != null) {
      claim.keys().forEach(key -> holders.put(key, call));
      calls.add(call);
    }
  }

  /** Learns from its rows what {@code call} has reserved, perhaps under an earlier leader. */
  void read(Call call, long now) {
    List<Key> rows = call.request.reservationKeys();
    if (rows.isEmpty()) {
      return;
    }
    List<Claim.Part> parts = new ArrayList<>();
    Value mark = call.mark();
    call.isBlocked = false;
    for (Key row : rows) {
      Version found = pools.read(row);
      if (found != null && Objects.equals(mark, found.state().asValue()) && found.lease() > 0) {
        parts.add(new Claim.Part(row, found.state().allocations(), found.lease()));
      } else {
        parts.add(new Claim.Part(row, List.of(), 0));
        call.isBlocked |= found != null;
      }
    }
    if (call.claim == null) {
      call.stall.begin(now);
    }
    set(call, parts.stream().anyMatch(part -> part.lease() != 0) ? new Claim(parts) : null);
  }

  /** How {@code call} sees the pools if the reservations of {@code yielding} calls give way. */
  Sight sight(View view, Call call, Plan plan, Predicate<Call> yielding) {
    if (calls.isEmpty()) {
      return Sight.of(view);
    }
    Predicate<Key> lifts =
        key -> {
          Call holder = holders.get(key);
          return holder == call
              || (holder != null && yielding.test(holder) && !plan.hasKeyOf(holder));
        };
    return new Sight(view, key -> holders.get(key) == call, lifts, holders::containsKey);
  }

  boolean hasLowerPriorityThan(Call call) {
    return !calls.isEmpty() && calls.getLast().priority < call.priority;
  }

  boolean hasCallBehind(Call call) {
    return !calls.isEmpty() && Call.ORDER.compare(calls.getLast(), call) > 0;
  }

  /** Plans the end of the reservation of {@code call}. */
  void release(Call call, Plan plan) {
    plan.add(new Plan.Reclaim(call, call.claim, null));
    set(call, null);
  }

  /** Plans that {@code call} has these allocations. Returns false if it has them already. */
  boolean claim(Call call, List<List<Pick>> picks, Plan plan, long now) {
    List<List<Allocation>> wanted =
        picks.stream().map(row -> row.stream().map(Reservations::allocation).toList()).toList();
    Claim before = call.claim;
    if (before != null
        && before.holds(wanted)
        && before.parts().stream().allMatch(part -> leases.isOwn(part.lease()))) {
      return false;
    }
    picks.stream()
        .flatMap(List::stream)
        .filter(pick -> holders.get(pick.key()) != call)
        .forEach(pick -> pools.plan(pick, !pick.isName()));
    List<Key> rows = call.request.reservationKeys();
    List<Claim.Part> parts = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      long lease = leases.assign(wanted.get(i).size(), plan.grants());
      parts.add(new Claim.Part(rows.get(i), wanted.get(i), lease));
    }
    Claim after = new Claim(parts);
    plan.add(new Plan.Reclaim(call, before, after));
    set(call, after);
    call.stall.begin(now);
    return true;
  }

  private static Allocation allocation(Pick pick) {
    Allocation.Kind kind = pick.isName() ? Allocation.Kind.NAME : Allocation.Kind.RESERVATION;
    return new Allocation(pick.key(), pick.size().amounts(), kind);
  }

  /** The keep-alives that are due. */
  List<Command> renew(long now) {
    return leases.renew(now, () -> calls.stream().flatMap(call -> Stream.ofNullable(call.claim)));
  }

  /** The store has refused a claim, perhaps because its lease has ended. */
  void distrustLease() {
    leases.distrust();
  }
}
