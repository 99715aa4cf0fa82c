package dev.ordinal.testkit.reference;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Value;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.reference.model.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks from the journal that each accepted change has exactly one record of its caller. */
final class CallerRecords {
  private static final String PREFIX = "ecs/~archive/changes/change/";

  /** Each of these calls changes something if it is accepted. */
  private static final Pattern CHANGES =
      Pattern.compile(
          "batch (submit|schedule|unschedule|retry)|SubmitJob|CreateService|Register.*Definition");

  private final List<JournalRecord> sinceLastCall = new ArrayList<>();

  CallerRecords(SimulatedCluster cluster) {
    cluster.onCommit(commit -> {
      boolean isOfRequest = commit.labels().containsKey("caller");
      Reference.require(
          isOfRequest || recordsIn(commit).isEmpty(), "a record has no caller: %s", commit);
      if (isOfRequest && !"*".equals(commit.labels().get("caller"))) {
        sinceLastCall.add(commit);
      }
    });
  }

  static List<JsonNode> recordsIn(JournalRecord commit) {
    return commit.changes().stream()
        .filter(change -> change.key().text().startsWith(PREFIX))
        .flatMap(change ->
            change.content() instanceof Value value
                ? Stream.of(JsonMapper.shared().readTree(value.text()))
                : Stream.empty())
        .toList();
  }

  /** Checks the transactions of the call that has just returned. */
  void check(String caller, String operation, boolean isAccepted) {
    sinceLastCall.removeIf(commit ->
        commit.changes().stream()
            .allMatch(change -> change.key().text().contains("/changes/refusal/")));
    Reference.require(
        !isAccepted || !sinceLastCall.isEmpty() || !CHANGES.matcher(operation).matches(),
        "%s has no record",
        operation);
    for (JournalRecord commit : sinceLastCall) {
      List<JsonNode> records = recordsIn(commit);
      List<JsonNode> resources =
          records.stream().flatMap(each -> each.path("resources").valueStream()).toList();
      // The tasks of one request may commit one by one, each with its own record.
      boolean isOnce =
          records.size() == 1
              || (operation.equals("RunTask")
                  && !records.isEmpty()
                  && Set.copyOf(resources).size() == resources.size());
      Reference.require(
          isOnce
              && records.stream()
                  .allMatch(each ->
                      each.path("caller").asString().equals(caller)
                          && each.path("operation").asString().equals(operation)),
          "%s by %s has the records %s",
          operation,
          caller,
          records);
    }
    sinceLastCall.clear();
  }
}
