package dev.ordinal.server.rpc.place;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Call;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leases that calls depend on. A lease without keys ends without a record, so they are polled.
 */
final class NamedLeases {
  /** So many leases of answered calls may gather before the set is made anew. */
  private static final int SLACK = 4_096;

  private final Journal journal;
  private final Set<Long> leases = new HashSet<>();
  private int needed;

  NamedLeases(Journal journal) {
    this.journal = journal;
  }

  /** Follows the leases of a call. Returns its answer if one has ended, and otherwise null. */
  @Nullable Answer check(long id, Request request) {
    for (Task task : request.tasks()) {
      if (task.row().tenure() instanceof Tenure.Leased(long lease) && !follow(lease)) {
        return ended(id, lease);
      }
      for (Guard guard : task.writes().guards()) {
        if (guard instanceof Guard.LeaseAlive(long lease) && !follow(lease)) {
          return ended(id, lease);
        }
      }
    }
    return null;
  }

  private boolean follow(long lease) {
    leases.add(lease);
    return isAlive(lease);
  }

  private boolean isAlive(long lease) {
    return journal.leaseHeader(lease) != null;
  }

  private static Answer ended(long id, long lease) {
    return Answer.refused(id, new Refusal.LeaseEnded(lease).text());
  }

  /** Ends the calls of {@code clients} whose lease has ended. */
  void poll(Collection<Client> clients, Placer placer) {
    if (leases.size() <= needed + SLACK && leases.stream().allMatch(this::isAlive)) {
      return;
    }
    leases.clear();
    for (Client client : clients) {
      for (Call call : client.isClosed() ? List.<Call>of() : List.copyOf(client.calls())) {
        Answer answer = check(call.id(), call.request());
        if (answer != null) {
          placer.reject(client, answer);
        }
      }
    }
    needed = leases.size();
  }
}
