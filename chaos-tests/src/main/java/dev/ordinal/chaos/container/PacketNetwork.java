package dev.ordinal.chaos.container;

import dev.ordinal.chaos.cluster.LinkState;
import dev.ordinal.chaos.cluster.Network;
import dev.ordinal.local.HostCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Packets between containers, which are lost on their way in: each container's own filter of
 * packets has a rule for each route that has a fault, set from outside. An answer to what got
 * through may be lost like anything else, so a way that is cut in one direction soon stands still
 * in both.
 */
final class PacketNetwork implements Network {
  /** For this long every packet is answered by a reset: heartbeats are much more frequent. */
  private static final long RESET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final String LOSE = "-j DROP";
  private static final String RESET = "-p tcp -j REJECT --reject-with tcp-reset";

  private final Map<Integer, Host> hosts = new TreeMap<>();

  /** By receiver, then by sender: what happens to packets that match. */
  private final Map<Integer, Map<Integer, String>> rules = new TreeMap<>();

  private long harmed;

  /** Whose packets can be lost. */
  interface Host {
    /** Where it is. */
    String ip();

    /** Its process as this machine sees it; 0 while it does not run. */
    long pid();
  }

  /** {@code host} is {@code node} from now on; clients are {@link Network#CLIENTS}. */
  synchronized void add(int node, Host host) {
    hosts.put(node, host);
  }

  /** After {@code node} has started: its filter is new. */
  synchronized void restore(int node) {
    if (rules.containsKey(node)) {
      install(node);
    }
  }

  @Override
  public synchronized void set(int from, int to, LinkState state) {
    switch (state) {
      case LinkState.Up() -> rule(from, to, "");
      case LinkState.Cut() -> rule(from, to, LOSE);
      case LinkState.Slow _, LinkState.Narrow _, LinkState.SmallOnly _ ->
          throw new IllegalArgumentException("only a network of processes supports " + state);
    }
  }

  /** Of what {@code from} sends to {@code to}, {@code percent} of a hundred packets are lost. */
  synchronized void lose(int from, int to, int percent) {
    String some = "-m statistic --mode random --probability 0.%02d ".formatted(percent);
    rule(from, to, some + LOSE);
  }

  private void rule(int from, int to, String what) {
    if (to == CLIENTS) {
      return; // this machine itself: what it hears is not filtered
    }
    Map<Integer, String> senders = rules.computeIfAbsent(to, _ -> new TreeMap<>());
    String before = what.isEmpty() ? senders.remove(from) : senders.put(from, what);
    if (!what.equals(before == null ? "" : before)) {
      install(to);
    }
  }

  @Override
  public synchronized void reset(int from, int to) {
    rule(from, to, RESET);
    rule(to, from, RESET);
    LockSupport.parkNanos(RESET_NANOS);
    rule(from, to, "");
    rule(to, from, "");
  }

  @Override
  public synchronized void heal() {
    for (int node : List.copyOf(rules.keySet())) {
      if (!senders(node).isEmpty()) {
        senders(node).clear();
        install(node);
      }
    }
  }

  private Map<Integer, String> senders(int node) {
    return rules.getOrDefault(node, Map.of());
  }

  /** Replaces all rules at once, and remembers how often the former ones matched. */
  private void install(int node) {
    if (pid(node) == 0) {
      return;
    }
    harmed += matched(node);
    List<String> table = new ArrayList<>(List.of("*filter", ":INPUT ACCEPT [0:0]"));
    senders(node)
        .forEach((from, what) -> {
          Host host = hosts.get(from);
          if (host != null) {
            table.add("-A INPUT -s %s %s".formatted(host.ip(), what));
          }
        });
    table.add("COMMIT\n");
    HostCommand.run(String.join("\n", table), inside(node, "iptables-restore"));
  }

  @Override
  public synchronized long harmed() {
    return harmed + rules.keySet().stream().mapToLong(this::matched).sum();
  }

  /** How many packets the present rules of {@code node} have matched. */
  private long matched(int node) {
    if (pid(node) == 0) {
      return 0;
    }
    return HostCommand.run("", inside(node, "iptables", "-L", "INPUT", "-v", "-n", "-x"))
        .lines()
        .filter(line -> line.contains("DROP") || line.contains("REJECT"))
        .mapToLong(line -> Long.parseLong(line.strip().split(" +", 2)[0]))
        .sum();
  }

  private long pid(int node) {
    Host host = hosts.get(node);
    return host == null ? 0 : host.pid();
  }

  private List<String> inside(int node, String... words) {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net", "--target"));
    command.add(Long.toString(pid(node)));
    command.addAll(List.of(words));
    return command;
  }
}
