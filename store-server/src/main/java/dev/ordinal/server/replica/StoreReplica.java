package dev.ordinal.server.replica;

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
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** One replica: what the doors can ask of it. All methods are safe from any thread. */
public final class StoreReplica implements AutoCloseable {
  private final Journal journal;
  private final Tickets tickets = new Tickets();
  private final Counts counts = new Counts();
  private final Progress progress;
  private final Freshness freshness = new Freshness(Clocks.SYSTEM);
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final ReplicaDriver driver;

  /**
   * Starts consensus over {@code journal}, which is caught up with what the log knows to be
   * decided.
   *
   * @param watch told of every slot that is applied, on the apply thread; must not block
   * @param start makes a driver that applies and answers as told
   */
  public StoreReplica(
      Journal journal,
      Consumer<AppliedSlot> watch,
      BiFunction<Applier, Answers, ReplicaDriver> start) {
    this.journal = journal;
    this.progress = new Progress(journal.head());
    this.driver =
        start.apply(new JournalApplier(journal, tickets, progress, counts, watch), this::answered);
  }

  /** Hands {@code proposal} to consensus, unchecked. Only {@code CommitPipeline} calls this. */
  public void propose(SlotProposal proposal, ProposalCallback caller) {
    driver.propose(tickets.issue(proposal, caller), proposal.encoded());
  }

  /**
   * Tells {@code reader} which slot a linearizable read must see, or, after {@code patience}, that
   * nobody could confirm one.
   */
  public void read(ReadIndexCallback reader, Duration patience) {
    driver.read(tickets.issue(new Tickets.Pending.Reading(reader, freshness.now())), patience);
  }

  /** How old the state is at the most, by the reads that were confirmed so far. */
  public Freshness freshness() {
    return freshness;
  }

  /** Has a leader's word renewed, for {@link #freshness}, unless that is under way. */
  public void refresh(Duration patience) {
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
          patience);
    }
  }

  /**
   * Asks for {@code next} to follow the present configuration, or, {@code dryRun}, whether it
   * could. {@code caller} is told once, on a thread of the driver.
   */
  public void reconfigure(Configuration next, boolean dryRun, Consumer<RequestAnswer> caller) {
    driver.reconfigure(tickets.issue(new Tickets.Pending.Changing(caller)), next, dryRun);
  }

  /** Asks for {@code target} to lead; {@code caller} is told as by {@link #reconfigure}. */
  public void transfer(int target, Consumer<RequestAnswer> caller) {
    driver.transfer(tickets.issue(new Tickets.Pending.Changing(caller)), target);
  }

  public Journal journal() {
    return journal;
  }

  public Progress progress() {
    return progress;
  }

  public Counts counts() {
    return counts;
  }

  /** What consensus believes here; a few milliseconds old. */
  public ReplicaView consensus() {
    return driver.view();
  }

  /** What the threads of consensus have done since they started. */
  public DriverFigures driving() {
    return driver.figures();
  }

  private void answered(long ticket, RequestAnswer verdict) {
    switch (tickets.redeem(ticket)) {
      case Tickets.Pending.Submitted(int count, _, _, ProposalCallback caller, _) -> {
        counts.notLogged(verdict, count);
        caller.refused(verdict);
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

  /** Finishes what was given to the log and the state; the journal stays open. */
  @Override
  public void close() {
    driver.close();
  }
}
