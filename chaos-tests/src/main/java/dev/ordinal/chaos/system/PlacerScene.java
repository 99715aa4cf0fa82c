package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.PlacerWork;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The placers of a run, their clients, and a rival scheduler that also ends tasks. */
final class PlacerScene {
  private static final int CLIENTS = 3;

  private final RunContext context;
  private final Chance chance;
  private final Route route;
  private final PlacerTurns turns;
  private final Map<Integer, PlacerHost> hosts = new TreeMap<>();
  private final List<PlacerClient> clients = new ArrayList<>();

  /** The calls that were to be withdrawn, and may have rows. */
  private final Deque<SeenRequest> toEnd = new ArrayDeque<>();

  private boolean isCommitting;

  private PlacerScene(RunContext context, Chance chance) {
    this.context = context;
    this.chance = chance;
    this.route = new Route(context, chance.split());
    this.turns = new PlacerTurns(context.recorder());
  }

  /** Its clients begin once the store has pools. */
  static PlacerScene start(RunContext context, Chance chance) {
    PlacerScene scene = new PlacerScene(context, chance);
    scene.rest();
    return scene;
  }

  PlacerTurns turns() {
    return turns;
  }

  PlacerHost hostAt(int node) {
    return hosts.computeIfAbsent(node, _ -> PlacerHost.start(context, node, turns, chance.split()));
  }

  void ended(PlacerCall call) {
    turns.ended(call.request());
    context.recorder().called(context.gateway().now(), call);
    if (PlacerWork.isToBeWithdrawn(call.request())
        && !(call.ending() instanceof PlacerCall.Unplaced)) {
      toEnd.add(call.request());
    }
  }

  boolean isContent() {
    return !isCommitting && areAnswered() && hosts.values().stream().noneMatch(PlacerHost::isBusy);
  }

  private boolean areAnswered() {
    return clients.stream().allMatch(PlacerClient::isContent);
  }

  private void rest() {
    isCommitting = false;
    context.gateway().after(chance.between(1L, 3 * Conditions.TICK), this::act);
  }

  private void act() {
    boolean isCalm = context.gateway().isCalm();
    if (!context.hasNewestLevel() || (isCalm && areAnswered())) {
      rest();
    } else if (clients.isEmpty()) {
      commit(PlacerWork.setUp());
    } else if (isCalm || chance.oneIn(4)) {
      commit(PlacerWork.freeGate());
    } else {
      commit(toEnd.isEmpty() ? PlacerWork.rivalry(chance) : PlacerWork.end(toEnd.remove()));
    }
  }

  private void commit(SeenTransaction transaction) {
    isCommitting = true;
    Command command = Terms.submission(transaction, Origin.NONE);
    route.ask(
        new Call.Question(() -> command, true),
        _ -> {
          if (clients.isEmpty() && hasPools()) {
            startClients();
          }
          rest();
        });
  }

  private boolean hasPools() {
    Key gate = Terms.key(PlacerWork.GATE);
    return context.twins().values().stream()
        .anyMatch(twin -> twin.journal().reader().get(gate, twin.lastOrder()) != null);
  }

  private void startClients() {
    for (int number = 1; number <= CLIENTS; number++) {
      PlacerClient client = new PlacerClient(number, context, chance.split(), this);
      clients.add(client);
      context.gateway().after(1, client::act);
    }
  }
}
