package dev.ordinal.chaos;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.MemberList;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.FibonacciPollInterval;
import org.jspecify.annotations.Nullable;

/** The members of a running store, as its leader sees them. */
record Members(OrdinalClient client) {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** A node, member or not, with its door for clients and how far it is. */
  private record Seen(int node, String address, MemberList.@Nullable Progress progress) {}

  /** Asks until the leader answers. */
  MemberList list() {
    return await("the leader's list", _ -> true);
  }

  /** Asks until the leader says what {@code holds}. */
  MemberList await(String what, Predicate<MemberList> holds) {
    return Awaitility.await(what)
        .atMost(PATIENCE)
        .pollInterval(FibonacciPollInterval.fibonacci())
        .ignoreException(OrdinalException.class)
        .until(
            () -> client.admin().membership().list(), list -> list.byLeader() && holds.test(list));
  }

  int leader() {
    return list().leader();
  }

  /** The doors of all members. */
  List<String> addresses() {
    return list().members().stream().map(MemberList.Member::address).toList();
  }

  String address(int node) {
    return seen(list()).filter(one -> one.node() == node).findFirst().orElseThrow().address();
  }

  /** Waits until {@code node} answers, and the leader finds that it has caught up. */
  void awaitReady(int node) {
    await(
        "node %d to be ready".formatted(node),
        list -> seen(list).anyMatch(one -> one.node() == node && isReady(one)));
  }

  /** The disk with which the member {@code node} votes. */
  String incarnation(int node) {
    return list().members().stream()
        .filter(one -> one.node() == node)
        .findFirst()
        .orElseThrow()
        .incarnation();
  }

  /** Waits until {@code node} votes with another disk than {@code lost}; before, it is a guest. */
  void awaitReplaced(int node, String lost) {
    await(
        "node %d to vote with its new disk".formatted(node),
        list ->
            list.members().stream()
                .anyMatch(one -> one.node() == node && !one.incarnation().equals(lost)));
  }

  /** Within a moment after it was killed, a node still counts as ready: it must answer itself. */
  private boolean isReady(Seen one) {
    MemberList.Progress progress = one.progress();
    return progress != null
        && progress.ready()
        && client.admin().status(one.address()).node() == one.node();
  }

  private static Stream<Seen> seen(MemberList list) {
    return Stream.concat(
        list.members().stream().map(one -> new Seen(one.node(), one.address(), one.progress())),
        list.guests().stream().map(one -> new Seen(one.node(), one.address(), one.progress())));
  }

  /** Runs a verb of {@code ./ordinal} against the members; it must end with {@code expected}. */
  Verbs.Ran ask(int expected, String words) {
    return Verbs.run(expected, addresses(), patient(words));
  }

  Verbs.Ran ask(String words) {
    return ask(addresses(), words);
  }

  /** Runs it against {@code doors}, the first of which is asked first. */
  static Verbs.Ran ask(List<String> doors, String words) {
    return Verbs.run(doors, patient(words));
  }

  private static String[] patient(String words) {
    return "%s --timeout %d".formatted(words, PATIENCE.toSeconds()).split(" ");
  }
}
