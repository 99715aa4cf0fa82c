package dev.ordinal.engine.queue;

import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.engine.queue.plan.QueuePlanner;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.ReservationRule;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;

/**
 * A forecast says what a scheduler would give its waiting work in one state. It commits nothing.
 */
public final class QueueForecast {
  private final SequencedMap<String, Prediction> byOwner = new LinkedHashMap<>();
  private final Catalog seen;
  private final CatalogView view;
  private final Dispatcher.Requests requests;

  /** A prediction is the forecast for one piece of work. Its costly parts are found on request. */
  public final class Prediction {
    private final Turn turn;
    private final Optional<PreemptionOptions> options;

    private Prediction(Turn turn, Optional<PreemptionOptions> options) {
      this.turn = turn;
      this.options = options;
    }

    /** Returns the instance ID of each task that starts. */
    public List<String> places() {
      return turn.places();
    }

    public boolean isBlocked() {
      return turn.isBlocked();
    }

    /** Returns why further tasks do not start. */
    public Optional<WaitReason> reason() {
      return isBlocked() ? view.neverFits(turn.work().shape()).or(turn::reason) : Optional.empty();
    }

    public PreemptionRequest request() {
      return requests.of(turn.work()).orElseThrow();
    }

    /** Returns what is reserved and preempted for the work. */
    public PreemptionPlan room() {
      return options
          .map(allowed -> Preemption.dryRun(seen, request(), allowed, view.now()))
          .orElse(PreemptionPlan.NONE);
    }
  }

  public QueueForecast(
      Catalog seen,
      String cluster,
      Moment now,
      QueueSpec queue,
      Backlog backlog,
      Dispatcher.Requests requests) {
    this.seen = seen;
    this.view = CatalogView.detached(seen, cluster, now);
    this.requests = requests;
    ReservationRule rule = new ReservationRule(view, queue);
    for (Turn turn : new QueuePlanner(queue, backlog, view, new Random(0)).forecast().turns()) {
      Optional<PreemptionOptions> options =
          Optional.of(turn).filter(Turn::needsRoom).map(rule::optionsFor);
      options.filter(PreemptionOptions::waits).ifPresent(_ -> rule.hasReserved(turn));
      byOwner.put(turn.work().owner(), new Prediction(turn, options));
    }
  }

  /** Returns the predictions by owner, in the order of the queue. */
  public SequencedMap<String, Prediction> byOwner() {
    return Collections.unmodifiableSequencedMap(byOwner);
  }
}
