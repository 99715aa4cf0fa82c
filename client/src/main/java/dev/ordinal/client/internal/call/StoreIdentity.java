package dev.ordinal.client.internal.call;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Decides which store a client talks to: that of the first seed that names one. Thread-safe.
 *
 * <p>Another store takes its place, as after a restore, only if no known address answers for it any
 * more. That store must answer at a seed which belonged to the former store to the end, or at all
 * seeds. The client never returns to a store that it has left.
 */
public final class StoreIdentity {
  private static final int FORMER_MAX = 16;

  private final List<String> seeds;
  private final Consumer<String> warnings;

  /** The seeds that have answered for this store, or are in its member list. */
  private final Set<String> own = new HashSet<>();

  /** The seeds in the latest member list. */
  private final Set<String> listed = new HashSet<>();

  /** The store of each seed that leads to another one. */
  private final Map<String, String> others = new HashMap<>();

  /** The known addresses that have failed to answer for this store since one last did. */
  private final Set<String> absent = new HashSet<>();

  private final Deque<String> former = new ArrayDeque<>();
  private Set<String> known;
  private String foundAt = "";

  /** The address that has last led to another store, and the explanation. */
  private String strayAddress = "";

  private String stray = "";
  private volatile String id = "";
  private final AtomicInteger generation = new AtomicInteger();

  StoreIdentity(List<String> seeds, Consumer<String> warnings) {
    this.seeds = List.copyOf(seeds);
    this.known = Set.copyOf(seeds);
    this.warnings = warnings;
  }

  /** The cluster ID. It is empty until a seed names it, which a replica of 0.9 does not. */
  String id() {
    return id;
  }

  /** How often the store was replaced. */
  public int generation() {
    return generation.get();
  }

  /** Sets all addresses at which the client looks for its store. */
  synchronized void knows(Collection<String> addresses) {
    known = Set.copyOf(addresses);
    absent.retainAll(known);
  }

  /** The store has listed its members. A seed that was removed may be given to another store. */
  synchronized void listed(Collection<String> members) {
    listed.stream().filter(seed -> !members.contains(seed)).forEach(own::remove);
    listed.clear();
    seeds.stream().filter(members::contains).forEach(listed::add);
    listed.stream().filter(seed -> !others.containsKey(seed)).forEach(own::add);
  }

  /**
   * A replica has answered. Returns why its answer is void, or else an empty text.
   *
   * @param named the store that it has named; empty if it has accepted the call's, or is older
   */
  synchronized String heard(String address, String named) {
    boolean isSeed = seeds.contains(address);
    if (id.isEmpty() && isSeed) {
      id = named;
      foundAt = address;
    }
    if (id.isEmpty() || named.isEmpty() || named.equals(id)) {
      if (isSeed) {
        own.add(address);
        others.remove(address);
      }
      // A store that runs beside this one has not replaced it.
      own.removeAll(others.keySet());
      absent.clear();
      stray = address.equals(strayAddress) ? "" : stray;
      return "";
    }
    String problem = describe(address, named);
    strayAddress = address;
    stray = problem;
    if (isSeed && !named.equals(others.put(address, named))) {
      warnings.accept(problem);
    }
    missed(address);
    return problem;
  }

  /** No replica of this store has answered a call to {@code address}. */
  synchronized void missed(String address) {
    if (others.isEmpty() || !known.contains(address)) {
      return;
    }
    absent.add(address);
    if (absent.containsAll(known)) {
      seeds.stream().filter(this::hasSuccessor).findFirst().ifPresent(this::follow);
    }
  }

  /** Adds to the text of a failure that an address leads to another store, if one does. */
  public synchronized String explained(String failure) {
    return failure.contains(stray) ? failure : failure + "; " + stray;
  }

  private boolean hasSuccessor(String seed) {
    String other = others.get(seed);
    return other != null
        && !former.contains(other)
        && (own.contains(seed) || seeds.stream().map(others::get).allMatch(other::equals));
  }

  private void follow(String seed) {
    String successor = Objects.requireNonNull(others.get(seed));
    warnings.accept(
        ("the store %s no longer answers, so this client follows the store %s, which has replaced"
                + " it at %s")
            .formatted(id, successor, seed));
    if (former.size() == FORMER_MAX) {
      former.removeFirst();
    }
    former.addLast(id);
    own.clear();
    seeds.stream().filter(each -> others.remove(each, successor)).forEach(own::add);
    listed.clear();
    absent.clear();
    stray = "";
    foundAt = seed;
    // Whoever sees the new ID must also see that its session is void.
    generation.incrementAndGet();
    id = successor;
  }

  private String describe(String address, String other) {
    String advice;
    if (former.contains(other)) {
      advice = "That store was replaced: stop it, or restart the client to return to it";
    } else if (seeds.contains(address)) {
      advice = "Give it the addresses of one store only. After a restore, stop the old store";
    } else {
      advice =
          "The store advertises an address that means another machine here: give its members"
              + " addresses that resolve the same everywhere";
    }
    return "%s leads to the store %s, but this client uses the store %s, which it found at %s. %s"
        .formatted(address, other, id, foundAt, advice);
  }
}
