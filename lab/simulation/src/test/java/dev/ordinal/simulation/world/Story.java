package dev.ordinal.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Oracle;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.SimulatedFault;
import dev.ordinal.simulation.trace.Trace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * A run of the simulator in which only what a test says goes wrong. It has the voters 1 to 3 with
 * the settings of production, and the spare node 4. The oracle checks every step, as in a sweep.
 */
final class Story {
  private static final Path TRANSCRIPTS = Path.of("..", "..", "consensus", "transcripts");
  private static final long MESSAGE_MILLIS = 1;
  private static final long SYNC_MILLIS = 3;
  private static final int WAIT_MILLIS_MAX = 10_000;

  private final Transcript transcript = new Transcript();
  private final Map<String, Long> slots = new HashMap<>();
  private final WorldContext context;
  private final Clients clients;
  private final Machines machines;

  Story() {
    Configuration first = Configuration.ofMajorities(1, List.of(1, 2, 3));
    List<DurableLog> disks = new ArrayList<>();
    Oracle oracle = new Oracle(first, Settings.DEFAULT.window().countMax(), disks);
    context =
        new WorldContext(
            steady(first), Application.NONE, oracle, new Trace(transcript), new Coverage());
    clients = new Clients(context);
    machines = new Machines(context, Chance.of(1), clients, disks);
    first.nodes().forEach(_ -> machines.add(first));
    machines.add(Configuration.NONE);
    first.nodes().forEach(this::start);
  }

  private static Conditions steady(Configuration first) {
    return new Conditions(
        new Conditions.Group(first, Settings.DEFAULT),
        new Conditions.Wire(MESSAGE_MILLIS * Conditions.MILLISECOND, 0, 0, 0, 0, true, 0),
        new Conditions.Storage(SYNC_MILLIS * Conditions.MILLISECOND, 0, false),
        new Conditions.Shell(0, 1, 0, 0, 0, 0),
        new Conditions.Load(0, 0, 0, 0, 0, 0, 0),
        new Conditions.Faults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false),
        0,
        new Conditions.Changes(1, 0, 0, 0, false),
        new Conditions.CrashPoint(0, 0, 0),
        new Conditions.Comparison(true, 0),
        new Conditions.Lasting(false, false, false, 0, 0, false));
  }

  void explain(String paragraph) {
    transcript.explain(paragraph);
  }

  void start(int node) {
    machines.of(node).start();
  }

  void cutPower(int node) {
    machines.of(node).crash(SimulatedFault.POWER_CUT);
  }

  void setCut(int one, int other, boolean isCut) {
    machines.network().setCut(one, other, isCut);
    machines.network().setCut(other, one, isCut);
  }

  void stallDisk(int node, long millis) {
    machines.of(node).writes().slowDown(context.now() + millis * Conditions.MILLISECOND);
  }

  void propose(int node, String command) {
    Payload payload = Payload.wrap(command.getBytes(StandardCharsets.UTF_8));
    transcript.add(context.now(), node, "gets the command " + command);
    Event.Proposed proposed = new Event.Proposed(clients.nextTicket(), List.of(payload));
    clients.propose(new Caller(node, command), machines.of(node), proposed);
  }

  void reconfigure(int node, int firstLeader, List<Integer> voters) {
    long number = view(node).configuration().number() + 1;
    List<Configuration.Member> members = Configuration.ofMajorities(number, voters).members();
    Configuration next = Configuration.ofMajorities(number, firstLeader, members);
    transcript.add(context.now(), node, "is asked for the voters " + voters);
    long ticket = clients.start(new Caller(node, "the change"), machines.of(node));
    machines.of(node).post(new Event.Reconfigure(ticket, next, false));
  }

  void pass(long millis) {
    long moments = millis * Conditions.MILLISECOND;
    context.after(
        moments, () -> {}); // The clock moves only to a moment at which something happens.
    context.runUntil(context.now() + moments);
  }

  void passUntil(BooleanSupplier condition) {
    for (int millis = 0; !condition.getAsBoolean(); millis++) {
      assertThat(millis).as("simulated time of%n%s", transcript.text()).isLessThan(WAIT_MILLIS_MAX);
      pass(1);
    }
  }

  boolean leads(int node) {
    return machines.of(node).leads();
  }

  ReplicaView view(int node) {
    return Objects.requireNonNull(machines.of(node).view());
  }

  /** The slots of the commands that were acknowledged to their clients. */
  Map<String, Long> acknowledged() {
    return Map.copyOf(slots);
  }

  /** Fails unless the file has this transcript. With {@code -Dordinal.regenerate} it writes it. */
  void expectTranscript(String name) throws IOException {
    Path file = TRANSCRIPTS.resolve(name);
    if (System.getProperty("ordinal.regenerate") != null) {
      Files.writeString(file, transcript.text());
    }
    assertThat(file)
        .as("%s is stale; run this test with -Dordinal.regenerate, and read the result", name)
        .hasContent(transcript.text());
  }

  private final class Caller implements Asker {
    private final int node;
    private final String request;

    Caller(int node, String request) {
      this.node = node;
      this.request = request;
    }

    @Override
    public void acknowledge(long ticket, long slot) {
      slots.put(request, slot);
      transcript.add(context.now(), node, "acknowledges " + request);
    }

    @Override
    public void answer(long ticket, RequestAnswer verdict) {
      String answer = verdict.getClass().getSimpleName();
      transcript.add(context.now(), node, "answers %s with %s".formatted(request, answer));
    }
  }
}
