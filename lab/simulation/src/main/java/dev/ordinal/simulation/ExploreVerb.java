package dev.ordinal.simulation;

import dev.ordinal.simulation.explore.Exploration;
import dev.ordinal.simulation.explore.Explorer;
import dev.ordinal.simulation.explore.Scope;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The verb {@code sim explore}: tries every order of events in a small group. */
@Command(
    name = "explore",
    description = {
      "Visits every state that a small group of replicas can reach within a scope, and checks each."
          + " Without options, it uses the scopes of the tests."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every visited state is correct",
      "1:one is not; a shortest path to it is printed",
      "2:wrong usage"
    })
final class ExploreVerb extends Verb {
  private static final int PROGRESS_EVERY = 100_000;

  @Within(min = 0)
  @Option(
      names = "--campaigns",
      paramLabel = "N",
      split = ",",
      description =
          "A scope of your own: how often each member may ask to lead, as in 1,1,0. "
              + "The options below shape it.")
  private @Nullable List<Integer> campaigns;

  @Within(min = 0)
  @Option(
      names = "--commands",
      paramLabel = "N",
      description = "Number of commands from clients; default ${DEFAULT-VALUE}.")
  private int commands = 1;

  @Within(min = 0)
  @Option(
      names = "--crashes",
      paramLabel = "N",
      description = "Number of crashes with restart; default ${DEFAULT-VALUE}.")
  private int crashes = 1;

  @Within(min = 0)
  @Option(
      names = "--repeats",
      paramLabel = "N",
      description = "Number of messages that arrive twice; default ${DEFAULT-VALUE}.")
  private int repeats;

  @Within(min = 0)
  @Option(
      names = "--beats",
      paramLabel = "N",
      description = "Number of heartbeats of each leader; default ${DEFAULT-VALUE}.")
  private int beats;

  @Option(names = "--slow-disks", description = "Let other events happen while writes are pending.")
  private boolean slowDisks;

  @Within(min = 0)
  @Option(
      names = "--voters",
      paramLabel = "N",
      description = "Number of nodes, from node 1 on, that vote at first; default is all.")
  private int voters;

  @Within(min = 1)
  @Option(
      names = "--next-voters",
      paramLabel = "NODE",
      split = ",",
      description = "The voters after a change of members; the first one leads first.")
  private List<Integer> nextVoters = List.of();

  @Within(min = 1)
  @Option(
      names = "--states-max",
      paramLabel = "N",
      description =
          "Limit of states; default ${DEFAULT-VALUE}. A million need about 400 MB of memory.")
  private int statesMax = 10_000_000;

  @Override
  public Integer call() {
    boolean right = true;
    for (Scope scope : scopes()) {
      right &= explore(scope);
    }
    return right ? 0 : 1;
  }

  private List<Scope> scopes() {
    List<Integer> given = campaigns;
    if (given == null) {
      return Scope.STANDARD;
    }
    if (voters > given.size() || nextVoters.stream().anyMatch(node -> node > given.size())) {
      throw usage(
          "--voters and --next-voters must be 1 to %d, the members of --campaigns; were %d and %s"
              .formatted(given.size(), voters, nextVoters));
    }
    try {
      Scope.Faults faults = new Scope.Faults(crashes, repeats, slowDisks);
      Scope.Succession change =
          new Scope.Succession(voters == 0 ? given.size() : voters, nextVoters);
      return List.of(new Scope("own", given, commands, beats, faults, change));
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
  }

  private boolean explore(Scope scope) {
    long started = System.nanoTime();
    Exploration exploration = Explorer.explore(scope, statesMax, this::showProgress);
    double seconds = (System.nanoTime() - started) / 1e9;
    showProgress("");
    out().println(new ExplorationText(exploration).text(seconds));
    return exploration.wrong().isEmpty();
  }

  private void showProgress(int states) {
    if (states % PROGRESS_EVERY == 0) {
      showProgress(states + " states");
    }
  }
}
