package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Evaluated;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a {@link ConditionalTransaction}.
 *
 * <p>Its {@link #outcome} is {@link Outcome.Committed} whichever path it took, even if it changed
 * nothing. It is {@link Outcome.Refused} if a write on that path failed, and then nothing was
 * written. The other methods throw {@link NotCommittedException} unless it is committed, so that a
 * failure is never mistaken for a condition that did not hold.
 *
 * @param outcome as {@link OrdinalClient#evaluate} or {@link OrdinalClient#queryOutcome} gave it.
 *     Its first group stands for the writes, and each further group for a branch
 */
public record Evaluation(Outcome outcome) {
  private static final GroupOutcome FIRST = new GroupOutcome.Accepted(0);
  private static final GroupOutcome SECOND = new GroupOutcome.Accepted(1);

  /** Puts {@code message} into the released types, which have no case of their own for it. */
  static Outcome outcomeOf(Evaluated message) {
    List<GroupOutcome> groups = new ArrayList<>();
    groups.add(message.getChanged() ? FIRST : SECOND);
    message.getPathList().forEach(held -> groups.add(held ? FIRST : SECOND));
    return new Outcome.Committed(OrderId.of(message.getOrder()), groups);
  }

  /** Whether the conditions of the first branch held; true if there is no branch. */
  public boolean succeeded() {
    List<Boolean> path = path();
    return path.isEmpty() || path.get(0);
  }

  /** For each branch that was reached, depth first, whether its conditions held. */
  public List<Boolean> path() {
    return outcome.orThrow().groups().stream().skip(1).map(FIRST::equals).toList();
  }

  /** Whether it changed a key. Only then did it get an order ID, and a record in the journal. */
  public boolean changed() {
    return outcome.orThrow().groups().get(0).equals(FIRST);
  }

  /** Its own order ID if it {@link #changed} a key; otherwise the last one, which it saw. */
  public OrderId order() {
    return outcome.orThrow().order();
  }
}
