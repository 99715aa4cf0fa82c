package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.PlacerJudge;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.Commit;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.world.Asker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The real placer of one leader, with its streams. It does what the server's host does. */
final class PlacerTerm {
  private static final long BYTES_MAX = 64 << 20;
  private static final long HEARTBEAT_MILLIS = 750;
  private static final List<Key> MACHINES = List.of(Terms.key(PlacerJudge.MACHINES));

  private final RunContext context;
  private final int node;
  private final StoreTwin twin;
  private final PlacerTurns turns;
  private final Subscription records;
  private final Placer placer;
  private final long firstOrder;
  private final long beganAt;
  private final Map<Client, PlacerStream> streams = new LinkedHashMap<>();
  private long heartbeatAt;
  private int commitsUnderWay;
  private boolean hasFailed;

  /** {@code twin} must have applied all that earlier leaders have committed. */
  PlacerTerm(RunContext context, int node, StoreTwin twin, PlacerTurns turns, Chance chance) {
    this.context = context;
    this.node = node;
    this.twin = twin;
    this.turns = turns;
    this.firstOrder = twin.lastOrder();
    this.beganAt = context.millis();
    this.records = subscribe(twin, firstOrder);
    Placer.Source source =
        new Placer.Source(twin.journal().reader(), order -> recordsAfter(twin, order), firstOrder);
    this.placer = new Placer(source, chance.generator().nextLong(), BYTES_MAX);
    placer.takeOver(0, beganAt);
  }

  private static Subscription subscribe(StoreTwin twin, long order) {
    return twin.journal().feed().resume(order, Selection.EVERYTHING, () -> {});
  }

  private static List<JournalRecord> recordsAfter(StoreTwin twin, long order) {
    try (Subscription past = subscribe(twin, order)) {
      return recordsOf(past.next(), order);
    }
  }

  private static List<JournalRecord> recordsOf(@Nullable FeedEvent event, long after) {
    if (event instanceof FeedEvent.SnapshotRequired(long floor, long last)) {
      throw new NotRetained(after, floor, last);
    }
    return event instanceof FeedEvent.Records(List<JournalRecord> all) ? all : List.of();
  }

  void add(PlacerStream stream) {
    Client client = placer.open(stream.name, stream.name.id() % 2, MACHINES, stream.from);
    streams.put(client, stream);
    stream.send(new PlacerStream.Reply(List.of(), List.of(), placer.answeredThrough(client)));
  }

  /** Whether the outcome of a commit is unknown, or records that it needs are gone. */
  boolean hasFailed() {
    return hasFailed;
  }

  boolean hasCommitsUnderWay() {
    return commitsUnderWay > 0;
  }

  /** Whether it has something to commit, or may have. */
  boolean isBusy() {
    return commitsUnderWay > 0 || placer.figures().reserving() > 0;
  }

  void turn() {
    try {
      placer.setTime(context.millis(), twin.journal().head().slot().slot());
      List.copyOf(streams.entrySet()).forEach(each -> read(each.getKey(), each.getValue()));
      for (FeedEvent event = records.next(); event != null; event = records.next()) {
        recordsOf(event, placer.order()).forEach(placer::observe);
      }
      placer.advance().forEach(this::submit);
      answer();
    } catch (NotRetained _) {
      hasFailed = true;
    }
  }

  private void read(Client client, PlacerStream stream) {
    if (client.isClosed() || stream.hasEndedAtLeader()) {
      stream.end();
      streams.remove(client);
      placer.close(client);
    }
    while (!stream.frames.isEmpty() && placer.accepts(client)) {
      PlacerStream.Frame frame = stream.frames.remove();
      frame.calls().forEach((id, request) -> placer.submit(client, id, request));
      frame.withdrawals().forEach(id -> placer.withdraw(client, id));
      frame.undos().forEach(placed -> placer.undo(client, placed));
    }
  }

  /** Whether the call {@code id} of {@code name} must not be overtaken now. */
  private boolean owesTurn(Client.Name name, long id) {
    return context.millis() < beganAt + Placer.TAKEOVER_MILLIS
        || streams.keySet().stream()
            .anyMatch(
                each -> each.name().equals(name) && !each.isClosed() && each.call(id) != null);
  }

  private void submit(Commit commit) {
    commitsUnderWay++;
    Payload command = Payload.wrap(CommandEncoder.encode(commit.command()));
    context.gateway().propose(node, command, new Submission(commit, turns.watch(this::owesTurn)));
  }

  /** Brings the result of a commit to the placer. */
  private final class Submission implements Asker {
    private final Commit commit;
    private final Consumer<Outcome> watcher;

    Submission(Commit commit, Consumer<Outcome> watcher) {
      this.commit = commit;
      this.watcher = watcher;
    }

    @Override
    public void acknowledge(long ticket, long slot) {
      commitsUnderWay--;
      Outcome outcome = Objects.requireNonNull(context.outcomes().remove(ticket));
      watcher.accept(outcome);
      commit.resolve(new Commit.Decided(outcome));
    }

    @Override
    public void answer(long ticket, RequestAnswer verdict) {
      commitsUnderWay--;
      if (verdict instanceof RequestAnswer.Overloaded) {
        commit.resolve(new Commit.Busy(verdict.toString()));
      } else if (verdict instanceof RequestAnswer.TooLarge) {
        commit.resolve(new Commit.Rejected(Answer.Status.INVALID, verdict.toString()));
      } else {
        hasFailed = true;
      }
    }
  }

  private void answer() {
    List<Client> notified = placer.takeNotified();
    boolean beats = context.millis() >= heartbeatAt;
    heartbeatAt = beats ? context.millis() + HEARTBEAT_MILLIS : heartbeatAt;
    streams.forEach((client, stream) -> {
      if (!client.isClosed() && (beats || notified.contains(client))) {
        List<Answer> answers = client.takeAnswers();
        if (answers.stream().anyMatch(each -> each.order() > 0 && each.order() <= firstOrder)) {
          context.recorder().saw(RareEvent.PLACEMENT_RECALLED);
        }
        reply(client, stream, answers);
      }
    });
  }

  /** A leader that has been replaced must not tell that a call has had no effect. */
  private void reply(Client client, PlacerStream stream, List<Answer> answers) {
    long through = placer.answeredThrough(client);
    List<Answer> sure = answers.stream().filter(each -> !isAboutState(each)).toList();
    List<Answer> unconfirmed = answers.stream().filter(PlacerTerm::isAboutState).toList();
    stream.send(new PlacerStream.Reply(sure, client.takeTurns(), through));
    if (!unconfirmed.isEmpty()) {
      PlacerHost.confirm(
          context,
          node,
          stream,
          () -> stream.send(new PlacerStream.Reply(unconfirmed, List.of(), through)));
    }
  }

  private static boolean isAboutState(Answer answer) {
    return switch (answer.status()) {
      case EXISTS, FULL, NEVER_FITS, REFUSED -> true;
      case PLACED, WITHDRAWN, INVALID, DENIED, OVERLOADED, UNKNOWN -> false;
    };
  }

  void end() {
    records.close();
    streams.values().forEach(PlacerStream::end);
  }
}
