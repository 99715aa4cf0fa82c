package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.Answers;
import dev.ordinal.consensus.driver.ReplicaDriver;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.server.backlog.ApplyTime;
import dev.ordinal.server.backlog.Backlog;
import dev.ordinal.server.backlog.Dropped;
import dev.ordinal.server.backlog.Request;
import dev.ordinal.server.backlog.Sender;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Backlog} between the commit pipeline and consensus. Safe for all threads, and
 * never blocks. The backlog's decisions are carried out in their order, but outside the lock,
 * because they call back into the services.
 */
public final class Admission {
  private final Backlog backlog;
  private final ReplicaDriver driver;
  private final AppliedPosition progress;
  private final ScheduledExecutorService timer;
  private final Answers answers;
  private final Queue<Runnable> effects = new ArrayDeque<>();
  private final Map<Dropped, Long> dropped = new EnumMap<>(Dropped.class);
  private boolean isActing;
  private boolean isSweepPlanned;
  private long sweptNanos = System.nanoTime();

  /**
   * What it needs of the server.
   *
   * @param bounds limits the waiting proposals
   */
  public record Setup(Quota bounds, ScheduledExecutorService timer) {}

  Admission(Setup setup, ReplicaDriver driver, AppliedPosition progress, Answers answers) {
    this.backlog = new Backlog(setup.bounds(), new Decisions(), System.nanoTime());
    this.driver = driver;
    this.progress = progress;
    this.timer = setup.timer();
    this.answers = answers;
  }

  /** The commands that wait for their turn. */
  public synchronized int waitingCommands() {
    return backlog.waitingCommands();
  }

  /** The estimated time to work off the waiting commands. */
  public synchronized Duration waitingWork() {
    return Duration.ofNanos(backlog.waitingNanos());
  }

  /** The commands that were refused for this reason. */
  public synchronized long dropped(Dropped why) {
    return dropped.getOrDefault(why, 0L);
  }

  /** On a follower nothing waits, so that consensus names the leader at once. */
  void offer(Request request) {
    step(now -> {
      ReplicaView view = driver.view();
      if (view.role() == ReplicaView.Role.LEADER) {
        backlog.offer(request, now);
      } else {
        redirectAll(view);
        backlog.offer(
            new Request(request.proposed(), request.work(), request.waiter().as(Sender.STORE)),
            now);
      }
    });
  }

  void decided(List<Long> tickets) {
    step(now -> backlog.decided(tickets, now));
  }

  void applied(List<Long> tickets, ApplyTime time) {
    step(now -> {
      backlog.applied(tickets, time, now);
      if (now - sweptNanos >= Backlog.SWEEP.toNanos()) {
        sweep(now);
      }
    });
  }

  void failed(long ticket) {
    step(now -> backlog.failed(ticket, now));
  }

  private void sweep(long now) {
    sweptNanos = now;
    ReplicaView view = driver.view();
    if (view.role() != ReplicaView.Role.LEADER) {
      redirectAll(view);
      return;
    }
    List<Long> followers =
        view.peers().stream()
            .filter(peer -> peer.role() == Configuration.Role.VOTER)
            .map(ReplicaView.Peer::applied)
            .toList();
    int quorum = view.configuration().quorums().deciding();
    backlog.sweep(new Backlog.Progress(progress.slots().value(), followers, quorum), now);
  }

  private void redirectAll(ReplicaView view) {
    for (Event.Proposed each : backlog.drain()) {
      effects.add(() -> answers.answer(each.ticket(), new RequestAnswer.NotLeader(view.leader())));
    }
  }

  private void sweepAsPlanned() {
    step(now -> {
      isSweepPlanned = false;
      sweep(now);
    });
  }

  private void step(LongConsumer change) {
    Runnable effect;
    synchronized (this) {
      change.accept(System.nanoTime());
      if (!isSweepPlanned && backlog.waitingCommands() > 0) {
        isSweepPlanned = true;
        var _ = timer.schedule(this::sweepAsPlanned, Backlog.SWEEP.toNanos(), TimeUnit.NANOSECONDS);
      }
      effect = isActing ? null : nextEffect();
    }
    for (; effect != null; effect = nextEffect()) {
      effect.run();
    }
  }

  private synchronized @Nullable Runnable nextEffect() {
    Runnable next = effects.poll();
    isActing = next != null;
    return next;
  }

  private final class Decisions implements Backlog.Output {
    @Override
    public void propose(List<Event.Proposed> together) {
      effects.add(() -> driver.propose(together));
    }

    @Override
    public void refuse(Event.Proposed proposal, Dropped why) {
      dropped.merge(why, (long) proposal.commands().size(), Long::sum);
      RequestAnswer overloaded = new RequestAnswer.Overloaded(backlog.waitingCommands());
      effects.add(() -> answers.answer(proposal.ticket(), overloaded));
    }
  }
}
