package dev.ordinal.scheduler.submit;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.scheduler.cluster.Node;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.placement.NodeChoice;
import dev.ordinal.scheduler.placement.Placer;
import dev.ordinal.scheduler.plan.CommitMode;
import dev.ordinal.scheduler.plan.Detection;
import dev.ordinal.scheduler.plan.PlanWriter;
import dev.ordinal.scheduler.stored.StoreLayout;
import dev.ordinal.scheduler.stored.TaskRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decides what a scheduler proposes next. */
final class Proposer {
  private final SchedulerSettings settings;
  private final KnownCluster known;
  private final Agenda agenda;
  private final Tally tally;
  private final Placer placer;
  private final PlanWriter writer;
  private final Supplier<ReadView> store;

  /**
   * Prefix of all plan names, because another scheduler may have the same name and the same count.
   */
  private final String run = UUID.randomUUID().toString().substring(0, 8);

  private long plans;

  /** What to do next. */
  sealed interface Step {
    /** Propose these; their preferred places are claimed. */
    record Send(Proposal proposal, Transaction transaction) implements Step {}

    /** Something was decided without a proposal; ask again. */
    record Again() implements Step {}

    /** Nothing until something happens. */
    record Wait() implements Step {}
  }

  /**
   * Creates a proposer that plans on {@code known}.
   *
   * @param store supplies a current snapshot; used only after an unknown outcome
   */
  Proposer(
      SchedulerSettings settings,
      KnownCluster known,
      Agenda agenda,
      Tally tally,
      Supplier<ReadView> store) {
    this.settings = settings;
    this.known = known;
    this.agenda = agenda;
    this.tally = tally;
    this.placer =
        new Placer(known.view(), settings.policy(), new SplittableRandom(settings.seed()));
    this.writer = new PlanWriter(settings.name(), settings.shape());
    this.store = store;
  }

  /**
   * Takes the next bundle and chooses for it.
   *
   * @param inFlight proposals under way
   * @param busy nodes that they may change
   */
  Step next(int inFlight, Set<Node> busy) {
    Optional<Bundle> bundle = agenda.next(known.shownOrder());
    if (bundle.isEmpty()) {
      return inFlight > 0 ? new Step.Wait() : reconsider();
    }
    Bundle open = bundle.get().uncertain() ? withoutPlaced(bundle.get()) : bundle.get();
    if (open.tasks().isEmpty()) {
      return new Step.Again();
    }
    if (open.attempts() >= settings.attemptsMax()) {
      exhausted(open);
      return new Step.Again();
    }
    return choose(open, busy);
  }

  private Step choose(Bundle bundle, Set<Node> busy) {
    boolean together = settings.shape().commit() == CommitMode.GANG && bundle.tasks().size() > 1;
    List<Agenda.Doubtful> doubtful = new ArrayList<>();
    Consumer<PendingTask> misfit =
        task ->
            doubtful.add(
                new Agenda.Doubtful(
                    bundle.with(List.of(task)), known.view().explain(task.request())));
    List<NodeChoice> members =
        placer.plan(bundle.tasks(), settings.shape().alternatives(), together, misfit);
    if (together && members.isEmpty()) {
      agenda.putFirst(bundle.apart());
      return new Step.Again();
    }
    if (mustWait(members, busy)) {
      agenda.putFirst(List.of(bundle));
      return new Step.Wait();
    }
    doubtful.forEach(agenda::putDoubtful);
    if (members.isEmpty()) {
      return new Step.Again();
    }
    String plan = run + "/" + ++plans;
    Transaction transaction = writer.write(plan, members, known);
    known.claim(plan, members.stream().map(NodeChoice::preferred).toList());
    Bundle sent = bundle.with(members.stream().map(NodeChoice::task).toList());
    return new Step.Send(new Proposal(plan, sent, members, System.nanoTime()), transaction);
  }

  /** A node's version is unknown while an own proposal for it is in flight. */
  private boolean mustWait(List<NodeChoice> members, Set<Node> busy) {
    return settings.shape().detection() == Detection.NODE
        && !Collections.disjoint(Proposal.nodes(members), busy);
  }

  /** With no own plan in flight, a task that does not fit now is unplaceable. */
  private Step reconsider() {
    Optional<Agenda.Doubtful> next = agenda.nextDoubtful();
    if (next.isEmpty()) {
      return new Step.Wait();
    }
    PendingTask task = next.get().task();
    Bundle bundle = next.get().bundle();
    if (placer.choose(task, 1).isEmpty()) {
      tally.unplaced(task, next.get().explanation(), bundle.attempts());
    } else {
      agenda.putFirst(List.of(bundle));
    }
    return new Step.Again();
  }

  /** A gang that keeps losing to others is tried member by member; a single task is given up. */
  private void exhausted(Bundle bundle) {
    if (bundle.tasks().size() > 1 && settings.shape().commit() == CommitMode.GANG) {
      agenda.putFirst(
          Bundle.of(bundle.tasks(), 1).stream()
              .map(single -> bundle.uncertain() ? single.asUncertain() : single)
              .toList());
      return;
    }
    for (PendingTask task : bundle.tasks()) {
      tally.unplaced(task, known.view().explain(task.request()), bundle.attempts());
    }
  }

  /**
   * Removes the tasks that an earlier proposal with an unknown outcome did place. If the store does
   * not answer, all are proposed again; a guard prevents a second placement.
   */
  private Bundle withoutPlaced(Bundle bundle) {
    Map<Key, Row> placed;
    try {
      placed =
          store.get().getAll(bundle.tasks().stream().map(t -> StoreLayout.task(t.name())).toList());
    } catch (OrdinalException silent) {
      return bundle;
    }
    List<PendingTask> open = new ArrayList<>();
    for (PendingTask task : bundle.tasks()) {
      Row row = placed.get(StoreLayout.task(task.name()));
      if (row == null) {
        open.add(task);
      } else {
        TaskRecord stored = TaskRecord.decode(row.value());
        tally.placed(stored.placement(task, known.view().cluster()), row.modifiedAt());
      }
    }
    return bundle.with(open);
  }
}
