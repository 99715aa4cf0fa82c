package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.Answers;
import dev.ordinal.consensus.driver.Applier;
import dev.ordinal.consensus.driver.Clocks;
import dev.ordinal.consensus.driver.DriverFigures;
import dev.ordinal.consensus.driver.Freshness;
import dev.ordinal.consensus.driver.ReplicaDriver;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.Journal;
import dev.ordinal.server.backlog.Request;
import dev.ordinal.server.backlog.Waiter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects consensus to the state machine of one replica. All methods are safe from any thread. */
public final class StoreReplica implements AutoCloseable {
  private final Journal journal;
  private final Tickets tickets = new Tickets();
  private final CommitCounters counts = new CommitCounters();
  private final AppliedPosition progress;
  private final Freshness freshness = new Freshness(Clocks.SYSTEM);
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final JournalApplier applier;
  private final ReplicaDriver driver;
  private final Admission admission;

  /**
   * Starts consensus, after replaying the decided slots that {@code journal} lacks.
   *
   * @param watch called for every applied slot, on the apply thread; must not block
   * @param start creates the consensus driver with the given callbacks
   */
  public StoreReplica(
      Journal journal,
      Admission.Setup queue,
      Consumer<AppliedSlot> watch,
      BiFunction<Applier, Answers, ReplicaDriver> start) {
    this.journal = journal;
    this.progress = new AppliedPosition(journal.head());
    this.applier = new JournalApplier(journal, tickets, progress, counts, watch);
    this.driver = start.apply(applier, this::answered);
    this.admission = new Admission(queue, driver, progress, this::answered);
    applier.reportTo(admission);
  }

  /** Queues {@code proposal} for consensus, unchecked. Only {@code CommitPipeline} calls this. */
  public void propose(SlotProposal proposal, Waiter waiter, ProposalCallback caller) {
    Event.Proposed proposed =
        new Event.Proposed(tickets.issue(proposal, caller), proposal.encoded());
    admission.offer(new Request(proposed, proposal.work(), waiter));
  }

  /** The proposals that wait for their turn. */
  public Admission admission() {
    return admission;
  }

  /** Whether a slot is decided and not applied whose commands this replica has not proposed. */
  public boolean hasForeignSlotsToApply() {
    return applier.lastForeignSlot() > progress.slots().value();
  }

  /** The threads whose work brings the slot that is being applied nearer to its end. */
  public List<Thread> applyingThreads() {
    return Stream.concat(Stream.of(driver.applyThread()), journal.awaitedThreads().stream())
        .toList();
  }

  /** See {@link ReplicaDriver#applying}. */
  public void noteApplying() {
    driver.applying();
  }

  /**
   * Requests a read index: the slot that a linearizable read must see. Fails after {@code timeout}.
   */
  public void read(ReadIndexCallback reader, Duration timeout) {
    driver.read(tickets.issue(new Tickets.Pending.Reading(reader, freshness.now())), timeout);
  }

  /** The recent read indexes, which bound how stale this replica is. */
  public Freshness freshness() {
    return freshness;
  }

  /** Requests a new read index for {@link #freshness}, unless such a request is in flight. */
  public void refresh(Duration timeout) {
    if (refreshing.compareAndSet(false, true)) {
      read(
          new ReadIndexCallback() {
            @Override
            public void confirmed(RequestAnswer.ReadableAt readable) {
              refreshing.set(false);
            }

            @Override
            public void refused(RequestAnswer verdict) {
              refreshing.set(false);
            }
          },
          timeout);
    }
  }

  /**
   * Proposes {@code next} as the next configuration; with {@code dryRun}, only checks it. {@code
   * caller} is called once, on a thread of the driver.
   */
  public void reconfigure(Configuration next, boolean dryRun, Consumer<RequestAnswer> caller) {
    driver.reconfigure(tickets.issue(new Tickets.Pending.Changing(caller)), next, dryRun);
  }

  /**
   * Transfers the leadership to {@code target}. {@code caller} is called as by {@link
   * #reconfigure}.
   */
  public void transfer(int target, Consumer<RequestAnswer> caller) {
    driver.transfer(tickets.issue(new Tickets.Pending.Changing(caller)), target);
  }

  /** See {@link ReplicaDriver#expedite}. */
  public Runnable expedite(int peer) {
    return driver.expedite(peer);
  }

  public Journal journal() {
    return journal;
  }

  public AppliedPosition progress() {
    return progress;
  }

  public CommitCounters counts() {
    return counts;
  }

  /** The local view of consensus; it may be as old as a heartbeat. */
  public ReplicaView consensus() {
    return driver.view();
  }

  /** The counters of the consensus driver. */
  public DriverFigures driving() {
    return driver.figures();
  }

  private void answered(long ticket, RequestAnswer verdict) {
    switch (tickets.redeem(ticket)) {
      case Tickets.Pending.Submitted(int count, _, _, ProposalCallback caller, _) -> {
        counts.notLogged(verdict, count);
        JournalApplier.toCaller(() -> caller.onConsensusFailure(verdict));
        admission.failed(ticket);
      }
      case Tickets.Pending.Reading(ReadIndexCallback reader, Clocks.Moment asked) ->
          answer(reader, asked, verdict);
      case Tickets.Pending.Changing(Consumer<RequestAnswer> caller) -> caller.accept(verdict);
      case null -> throw new IllegalStateException("ticket %d has no owner".formatted(ticket));
    }
  }

  private void answer(ReadIndexCallback reader, Clocks.Moment asked, RequestAnswer verdict) {
    switch (verdict) {
      case RequestAnswer.ReadableAt readable -> {
        freshness.confirmed(asked, readable);
        reader.confirmed(readable);
      }
      case RequestAnswer.NotLeader _,
          RequestAnswer.Overloaded _,
          RequestAnswer.TooLarge _,
          RequestAnswer.Undetermined _,
          RequestAnswer.Unconfirmed _,
          RequestAnswer.OnMembership _ ->
          reader.refused(verdict);
    }
  }

  /** Finishes the pending log writes and applies. The journal stays open. */
  @Override
  public void close() {
    driver.close();
  }
}
