package dev.ordinal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Builds the transactions of the cases in client/conformance. */
final class SampleTransactions {
  private SampleTransactions() {}

  static Transaction build(JsonNode sample) {
    return build(sample, Transaction.blind());
  }

  /** Takes the steps of a case in reads.json on {@code snapshot}, and builds its transaction. */
  static Transaction build(JsonNode sample, Snapshot snapshot) {
    for (JsonNode step : sample.path("snapshot")) {
      if (!read(new SampleStep(step), snapshot)) {
        var _ = Transaction.reading(snapshot).delete(Key.of("earlier")).build();
      }
    }
    return build(sample, Transaction.reading(snapshot));
  }

  /** Takes the steps of a case in reads.json in a body. */
  static boolean run(JsonNode sample, TransactionView view) {
    for (JsonNode json : sample.path("writes")) {
      SampleStep step = new SampleStep(json);
      if (!read(step, view)) {
        view.operation(operation(step));
      }
    }
    return true;
  }

  /** Returns whether the step is a read. */
  private static boolean read(SampleStep step, ReadView view) {
    if (step.verb().equals("get")) {
      var _ = view.get(step.key());
    } else if (step.verb().equals("scan")) {
      var _ = view.scan(step.range()).count();
    }
    return List.of("get", "scan").contains(step.verb());
  }

  private static Transaction build(JsonNode sample, Transaction.Builder transaction) {
    if (sample.has("writes")) {
      Group.Builder group = Group.builder().alternative(alternative(sample.path("writes")));
      for (JsonNode json : sample.path("writes")) {
        SampleStep step = new SampleStep(json);
        if (step.verb().equals("get")) {
          group.read(step.key());
        }
      }
      transaction.group(group.build());
    }
    for (JsonNode alternatives : sample.path("groups")) {
      Group.Builder group = Group.builder();
      alternatives.forEach(steps -> group.alternative(alternative(steps)));
      transaction.group(group.build());
    }
    if (sample.has("atLeast")) {
      transaction.policy(Policy.atLeast(sample.path("atLeast").asInt()));
    }
    sample.path("labels").forEachEntry((name, value) -> transaction.label(name, value.asString()));
    return transaction.build();
  }

  private static Alternative alternative(JsonNode steps) {
    List<Guard> guards = new ArrayList<>();
    List<Operation> operations = new ArrayList<>();
    for (JsonNode json : steps) {
      SampleStep step = new SampleStep(json);
      if (step.verb().startsWith("require")) {
        guards.add(guard(step));
      } else if (!step.verb().equals("get")) {
        operations.add(operation(step));
      }
    }
    return new Alternative(guards, operations);
  }

  private static Guard guard(SampleStep step) {
    return switch (step.verb()) {
      case "requireExists" -> Guard.exists(step.key());
      case "requireAbsent" -> Guard.absent(step.key());
      case "requireValue" -> Guard.valueEquals(step.key(), step.value());
      case "requireAtLeast" -> Guard.counterAtLeast(step.key(), step.number("number"));
      case "requireAtMost" -> Guard.counterAtMost(step.key(), step.number("number"));
      case "requireLease" -> Guard.leaseAlive(step.number("lease"));
      default -> throw new IllegalArgumentException(step.verb());
    };
  }

  private static Operation operation(SampleStep step) {
    return switch (step.verb()) {
      case "put" -> Operation.put(step.key(), step.value(), step.tenure());
      case "update" -> Operation.update(step.key(), step.value());
      case "extend" -> Operation.extend(step.key(), Duration.ofMillis(step.number("ttlMillis")));
      case "delete" -> Operation.delete(step.key());
      case "deleteRange" -> Operation.deleteRange(step.range());
      case "createCounter" ->
          Operation.createCounter(
              step.key(),
              new Counter(step.number("number"), step.number("low"), step.number("high")));
      case "setBounds" -> Operation.setBounds(step.key(), step.number("low"), step.number("high"));
      case "add" -> Operation.add(step.key(), step.number("number"));
      case "claim" -> new Operation.Claim(step.key(), step.number("number"), step.number("lease"));
      case "createPool" -> Operation.createPool(step.key(), amounts(step.json()));
      case "resizePool" -> Operation.resizePool(step.key(), amounts(step.json()));
      case "setCapacity" ->
          Operation.setCapacity(step.key(), step.text("dimension"), step.number("number"));
      case "labelPool" -> Operation.labelPool(step.key(), labels(step.json()));
      case "unlabelPool" -> Operation.unlabelPool(step.key(), step.text("name"));
      case "closePool" -> Operation.closePool(step.key());
      case "openPool" -> Operation.openPool(step.key());
      case "deleteHolders" -> Operation.deleteHolders(step.key(), step.range());
      case "allocate" ->
          Operation.allocate(step.key(), step.value(), step.tenure(), step.demands());
      case "reallocate" ->
          step.json().has("prefix")
              ? Operation.reallocate(step.key(), step.range(), step.demands())
              : Operation.reallocate(step.key(), step.demands());
      default -> throw new IllegalArgumentException(step.verb());
    };
  }

  private static Demand demand(JsonNode json) {
    List<Key> pools =
        json.path("pools").valueStream().map(pool -> Key.of(pool.asString())).toList();
    Demand demand =
        switch (json.path("kind").asString("")) {
          case "exclusive" -> Demand.exclusive(pools);
          case "reserving" -> Demand.of(amounts(json), pools).reserving();
          case "forced" -> Demand.of(amounts(json), pools).forced();
          default -> Demand.of(amounts(json), pools);
        };
    return json.has("count") ? demand.distinct(json.path("count").asInt()) : demand;
  }

  private static Amounts amounts(JsonNode json) {
    Map<String, Long> amounts = new HashMap<>();
    json.path("amounts").forEachEntry((name, amount) -> amounts.put(name, amount.asLong()));
    return Amounts.of(amounts);
  }

  private static Map<String, String> labels(JsonNode json) {
    Map<String, String> labels = new HashMap<>();
    json.path("labels").forEachEntry((name, value) -> labels.put(name, value.asString()));
    return labels;
  }

  private record SampleStep(JsonNode json) {
    String text(String field) {
      return json.path(field).asString();
    }

    long number(String field) {
      return json.path(field).asLong();
    }

    String verb() {
      return text("do");
    }

    Key key() {
      return Key.of(text("key"));
    }

    Value value() {
      return Value.of(text("value"));
    }

    KeyRange range() {
      return KeyRange.prefix(text("prefix"));
    }

    Tenure tenure() {
      if (json.has("lease")) {
        return new Tenure.Leased(number("lease"));
      }
      return json.has("ttlMillis")
          ? Tenure.limited(Duration.ofMillis(number("ttlMillis")))
          : Tenure.forever();
    }

    Demand[] demands() {
      return json.path("demands")
          .valueStream()
          .map(SampleTransactions::demand)
          .toArray(Demand[]::new);
    }
  }
}
