package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Nonce;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.Replica;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.quorum.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one {@link Replica}: feeds it events and executes its actions. While the disk writes one
 * group, new events accumulate for the next (group commit).
 *
 * <p>The first failure of any of its threads halts the process through {@link Halt}. No message
 * ever claims something that is not durable.
 */
public final class ReplicaDriver implements PeerTransport.Inbound, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaDriver.class);
  private static final int STEP_EVENTS_MAX = 256;

  /** Beyond this lag the state machine may block proposals, so its progress wakes the driver. */
  private static final int APPLY_BEHIND_SLOTS = 8;

  private final Member member;
  private final DriverContext context;
  private final long startNanos = System.nanoTime();
  private final Replica replica;
  private final Inbox inbox;
  private final Outbox outbox;
  private final LogWriter writer;
  private final ApplyRunner applying;
  private final DecidedReader reader;
  private final @Nullable LeaseClock lease;
  private final Ticker ticker;
  private final Ticker seconds;
  private long compactableThrough;

  /** The size of a deciding quorum, without this replica. */
  private int peersNeeded;

  /** Whether this replica leads nobody, and only time has passed in its last step. */
  private boolean isResting;

  private final StepRunner runner;
  private final List<Event> taken = new ArrayList<>(STEP_EVENTS_MAX + 8);
  private final AtomicBoolean failed = new AtomicBoolean();
  private final AtomicLong messagesDropped = new AtomicLong();
  private final AtomicLong requestsRefused = new AtomicLong();
  private final AtomicLong stepsTaken = new AtomicLong();
  private final AtomicLong events = new AtomicLong();
  private final AtomicLong turnNanos = new AtomicLong();
  private volatile boolean closing;
  private volatile ReplicaView view;

  private ReplicaDriver(
      Member member, RecoveredState recovered, DriverContext context, DriverSettings settings) {
    this.member = member;
    this.context = context;
    RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    long boot = context.log().boot();
    replica =
        new Replica(
            member.self(), member.incarnation(), boot, member.settings(), recovered, random);
    runner = runnerOf(context.transport(), settings);
    inbox =
        new Inbox(
            settings.messages(),
            settings.requests(),
            recovered.writeGroup(),
            recovered.decided(),
            runner::wake);
    outbox = new Outbox(context.transport(), recovered.writeGroup(), System::nanoTime);
    StepLoop loop = runner instanceof StepLoop fused ? fused : null;
    writer = new LogWriter(context.log(), inbox, this::fail);
    applying = new ApplyRunner(context.applier(), inbox, recovered, loop, this::fail);
    reader =
        new DecidedReader(
            context.log(), context.transport(), settings.catchUpBytesMax(), this::fail);
    lease = LeaseClock.of(Clocks.SYSTEM, member.settings().timing());
    ticker = new Ticker(settings.tick(), System::nanoTime);
    seconds = new Ticker(Duration.ofSeconds(1), System::nanoTime);
    view = replica.view();
  }

  private StepRunner runnerOf(PeerTransport transport, DriverSettings settings) {
    StepRunner.Step step = new NextStep();
    if (settings.threading() != DriverSettings.Threading.PEER_FUSED) {
      return new StepThread(step, this::fail);
    }
    ScheduledExecutorService loop = transport.loop();
    if (loop == null) {
      throw new IllegalArgumentException(
          settings.threading() + " needs a transport that receives on one thread");
    }
    return new StepLoop(loop, step, this::fail);
  }

  /**
   * Replays what the state machine lacks, on the calling thread, then starts.
   *
   * @param recovered what opening the log found
   * @throws dev.ordinal.consensus.log.LogFailure if the log cannot be read
   * @throws StateMismatch if log and state machine do not belong together
   */
  public static ReplicaDriver start(
      Member member, RecoveredState recovered, DriverContext context, DriverSettings settings) {
    RecoveredState start = new Recovery(context.log(), context.applier()).run(recovered);
    ReplicaDriver driver = new ReplicaDriver(member, start, context, settings);
    driver.writer.start();
    driver.applying.start();
    driver.reader.start();
    driver.runner.start();
    context.transport().start(driver);
    return driver;
  }

  /**
   * Hands proposals to the same step, so that they share a slot if they fit. Each ticket comes back
   * with the applied entry or in an answer, unless the process ends first. Never blocks;
   * thread-safe.
   */
  public void propose(List<Event.Proposed> together) {
    long bytes = 0;
    for (Event.Proposed each : together) {
      bytes += each.bytes();
    }
    if (!inbox.offerRequests(together, bytes)) {
      together.forEach(each -> refuse(each.ticket()));
    }
  }

  /** See {@link Event.Applying}. Never blocks; thread-safe. */
  public void applying() {
    offer(new Event.Applying());
  }

  /** The thread that applies all slots but the quick ones. */
  public Thread applyThread() {
    return applying.thread();
  }

  /**
   * Requests a read index: the slot from which a linearizable read may be served here. Never
   * blocks; thread-safe.
   */
  public void read(long ticket, Duration timeout) {
    request(new Event.ReadRequested(ticket, nanosSinceStart() + timeout.toNanos()), ticket);
  }

  /**
   * Proposes {@code next} as the next configuration. A {@code dryRun} only checks whether it would
   * be proposed. Never blocks; thread-safe.
   */
  public void reconfigure(long ticket, Configuration next, boolean dryRun) {
    request(new Event.Reconfigure(ticket, next, dryRun), ticket);
  }

  /** Requests a leadership transfer to {@code target}. Never blocks; thread-safe. */
  public void transfer(long ticket, int target) {
    request(new Event.TransferRequested(ticket, target), ticket);
  }

  /**
   * Sends entries and decisions to {@code peer} without delay, because a client waits for them
   * there. This lasts until the result is run, which must happen once. Thread-safe.
   */
  public Runnable expedite(int peer) {
    return outbox.expedite(peer);
  }

  private long nanosSinceStart() {
    return System.nanoTime() - startNanos;
  }

  private void request(Event event, long ticket) {
    if (!inbox.offerRequests(List.of(event), 0)) {
      refuse(ticket);
    }
  }

  private void refuse(long ticket) {
    requestsRefused.incrementAndGet();
    context.answers().answer(ticket, new RequestAnswer.Overloaded(inbox.requestsWaiting()));
  }

  @Override
  public void received(int from, Message message) {
    Event event = new Event.Received(from, message);
    if (!inbox.offerMessage(event, MessageSize.of(message))) {
      messagesDropped.incrementAndGet();
    }
  }

  @Override
  public void met(int peer) {
    offer(new Event.PeerMet(peer));
  }

  @Override
  public void lost(int peer) {
    offer(new Event.PeerLost(peer));
  }

  private void offer(Event event) {
    if (!inbox.offerMessage(event, 0)) {
      messagesDropped.incrementAndGet();
    }
  }

  /** The replica's state, refreshed with every observation, and within a heartbeat of any event. */
  public ReplicaView view() {
    return view;
  }

  public DriverFigures figures() {
    return new DriverFigures(
        stepsTaken.get(),
        events.get(),
        turnNanos.get(),
        messagesDropped.get(),
        requestsRefused.get());
  }

  private final class NextStep implements StepRunner.Step {
    @Override
    public boolean take() {
      if (closing) {
        return false;
      }
      outbox.sendOverdue();
      int ticks = ticker.take();
      if (ticks > 0) {
        taken.addAll(Collections.nCopies(ticks, new Event.Tick()));
        taken.add(new Event.DeadlinesCame(nanosSinceStart()));
        noteCompactable();
      }
      int ofTime = taken.size();
      inbox.take(taken, STEP_EVENTS_MAX);
      boolean isQuiet = taken.size() == ofTime;
      if (taken.isEmpty()) {
        return false;
      }
      if (lease != null) {
        lease.look(taken);
      }
      step();
      taken.clear();
      isResting = isQuiet && leadsAlone();
      return true;
    }

    @Override
    public boolean isIdle() {
      return inbox.isEmpty();
    }

    @Override
    public long nanosUntilDue() {
      return Math.min(ticker.planSleep(ticksUntilDue()), outbox.nanosUntilDue());
    }

    @Override
    public boolean isOver() {
      return closing;
    }
  }

  private boolean leadsAlone() {
    ReplicaView now = view;
    return now.role() == ReplicaView.Role.LEADER
        && now.configuration().members().size() == 1
        && now.guests().isEmpty();
  }

  /** Nobody waits for the heartbeats of a resting replica, and any event wakes it. */
  private int ticksUntilDue() {
    int ticks = replica.ticksUntilDue();
    return isResting && ticks > 1 ? member.settings().timing().electionTicksMin() - 1 : ticks;
  }

  private void noteCompactable() {
    long slot = context.snapshots().compactableThrough();
    if (slot > compactableThrough) {
      compactableThrough = slot;
      taken.add(new Event.Compactable(slot));
    }
  }

  private void step() {
    long began = System.nanoTime();
    boolean ticked = false;
    for (Event event : taken) {
      if (event instanceof Event.Persisted(long group)) {
        context.transport().durable(group);
        outbox.release(group);
        applying.release(group);
      } else if (event instanceof Event.Received(int from, Message.Accepted accepted)) {
        outbox.acknowledged(from, accepted.matched(), peersNeeded);
      }
      ticked |= event instanceof Event.Tick;
    }
    List<Action> effects = replica.step(taken);
    if (ticked || hasObservation(effects)) {
      view = replica.view(); // before the answers, so that callers see their effects
      peersNeeded = view.configuration().quorums().deciding() - 1;
    }
    effects.forEach(this::perform);
    turnNanos.lazySet(turnNanos.get() + System.nanoTime() - began);
    applying.stepEnded();
    inbox.awaitApplied(applying.slotsBehind() > APPLY_BEHIND_SLOTS);
    if (ticked && seconds.take() > 0) {
      writer.syncMetadata();
    }
    stepsTaken.lazySet(stepsTaken.get() + 1);
    events.lazySet(events.get() + taken.size());
  }

  private static boolean hasObservation(List<Action> effects) {
    for (Action effect : effects) {
      if (effect instanceof Action.Observe) {
        return true;
      }
    }
    return false;
  }

  private void perform(Action effect) {
    switch (effect) {
      case Action.Send send -> outbox.send(send);
      case Action.Persist persist -> writer.submit(persist);
      case Action.Apply apply -> applying.submit(apply);
      case Action.SendDecided request -> reader.submit(request);
      case Action.FetchSnapshot(int from, long slot) -> context.snapshots().fetch(from, slot);
      case Action.SendReadAnswer(int to, Nonce nonce, long slot) ->
          outbox.sendNow(to, new Message.ReadAnswer(nonce, slot, context.applier().reached()));
      case Action.Answer(long ticket, RequestAnswer verdict) ->
          context.answers().answer(ticket, verdict);
      case Action.Observe(var observation) -> {
        ObservationLog.log(member.self(), observation);
        context.observations().accept(observation);
      }
    }
  }

  private void fail(Throwable failure) {
    closing = true;
    if (failed.compareAndSet(false, true)) {
      Halt.Reason reason = Halt.Reason.of(failure);
      LOGGER
          .atError()
          .addKeyValue("replica", member.self())
          .addKeyValue("reason", reason)
          .addKeyValue("exitCode", reason.exitCode())
          .setCause(failure)
          .log("fatal error: this replica is halting");
      context.halt().halt(reason, failure);
    }
  }

  /**
   * Stops the driver. Started writes and applies complete; waiting requests get no answer. Peers
   * notice by their timeouts.
   */
  @Override
  public void close() {
    closing = true;
    try {
      runner.close();
      writer.close();
      applying.close();
      reader.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
