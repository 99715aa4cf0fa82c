package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A requested change of rules, compared with the present ones. Removals come first, so a rule that
 * is both removed and added stays.
 *
 * @param before the present rules, with the value of each row
 * @param add the rules to add, with the value of each row
 */
public record RuleChange(Map<Rule, String> before, Map<Rule, String> add, Set<Rule> remove) {

  /** The rules after the change. */
  public Map<Rule, String> after() {
    Map<Rule, String> after = new LinkedHashMap<>(before);
    after.keySet().removeAll(remove);
    after.putAll(add);
    return after;
  }

  /** The rules to add that exist already, with the same value. */
  public List<Rule> alreadyPresent() {
    return add.keySet().stream().filter(this::isPresent).toList();
  }

  private boolean isPresent(Rule added) {
    return Objects.equals(before.get(added), add.get(added));
  }

  /** The rules to remove that do not exist. */
  public List<Rule> notFound() {
    return remove.stream().filter(rule -> !before.containsKey(rule)).toList();
  }

  /** The rules that exist before the change, and not after it. */
  List<Rule> removed() {
    return remove.stream().filter(this::isRemoved).toList();
  }

  private boolean isRemoved(Rule named) {
    return before.containsKey(named) && !add.containsKey(named);
  }

  /** A write for each rule that is named: its author needs the right to all of them. */
  public List<Operation> requestedWrites() {
    return writes(_ -> true, _ -> true);
  }

  /** The writes that change something; none if the rules are as requested already. */
  public List<Operation> effectiveWrites() {
    return writes(this::isRemoved, rule -> !isPresent(rule));
  }

  private List<Operation> writes(Predicate<Rule> isRemoved, Predicate<Rule> isAdded) {
    List<Operation> writes = new ArrayList<>();
    remove.stream()
        .filter(isRemoved)
        .forEach(rule -> writes.add(new Operation.Delete(rule.key(), true)));
    add.forEach((rule, value) -> {
      if (isAdded.test(rule)) {
        writes.add(new Operation.Put(rule.key(), Value.of(value), true));
      }
    });
    return writes;
  }
}
