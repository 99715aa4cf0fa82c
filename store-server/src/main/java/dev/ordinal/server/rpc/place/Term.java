package dev.ordinal.server.rpc.place;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.Commit;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.proto.store.v1.ListWaitingReply;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AccessPolicy;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One {@link Placer}, with its streams and its subscription. Only the host's thread uses it. */
final class Term {
  private static final long TICK_MILLIS = 250;
  private static final long HEARTBEAT_MILLIS = 750;
  private static final long FIGURES_MILLIS = 1_000;

  /** After so long without a client, the copy of the pools is dropped. */
  private static final long IDLE_MILLIS = 30_000;

  final Ballot ballot;

  private final PlacerHost host;
  private final StoreApi store;
  private final Subscription records;
  private final Placer placer;
  private final Intake intake;
  private final NamedLeases leases;
  private final Gathering gathering = new Gathering();
  private final Set<PlaceStream> streams = new LinkedHashSet<>();
  private final Map<Client, PlaceStream> byClient = new HashMap<>();

  /** Those that have frames, or may be done. */
  private final Set<PlaceStream> attended = new LinkedHashSet<>();

  private @Nullable AccessPolicy checkedRules;
  private long now;
  private long busyAt;
  private long tickAt;
  private long figuresAt;

  /** Whether the outcome of a commit is unknown, or this replica no longer leads. */
  private boolean hasLostLead;

  Term(PlacerHost host, Ballot ballot, PlacerHost.@Nullable Takeover takeover) {
    this.host = host;
    this.ballot = ballot;
    this.store = host.backend.store();
    this.now = host.millis();
    this.busyAt = now;
    long order = store.lastOrder();
    this.records = store.subscribe(Selection.EVERYTHING, OptionalLong.of(order), host::onCommit);
    Placer.Source source = new Placer.Source(store.snapshots(), this::recordsAfter, order);
    long seed = ThreadLocalRandom.current().nextLong();
    this.placer = new Placer(source, seed, host.bytesMax.getAsLong());
    this.leases = new NamedLeases(host.replica.journal());
    this.intake = new Intake(placer, host.backend.access(), leases);
    if (takeover != null && now < takeover.beganAt() + Placer.TAKEOVER_MILLIS) {
      placer.takeOver(takeover.order(), takeover.beganAt());
    }
  }

  private List<JournalRecord> recordsAfter(long order) {
    try (Subscription past =
        store.subscribe(Selection.EVERYTHING, OptionalLong.of(order), () -> {})) {
      return recordsOf(past.next(), order);
    }
  }

  private static List<JournalRecord> recordsOf(@Nullable FeedEvent event, long after) {
    return switch (event) {
      case FeedEvent.Records(List<JournalRecord> all) -> all;
      case FeedEvent.SnapshotRequired(long floor, long last) ->
          throw new NotRetained(after, floor, last);
      case FeedEvent.State _, FeedEvent.Progress _ -> List.of();
      case null -> List.of();
    };
  }

  void add(PlaceStream stream) {
    streams.add(stream);
    attended.add(stream);
  }

  void attend(PlaceStream stream) {
    if (streams.contains(stream)) {
      attended.add(stream);
    }
  }

  boolean isOver() {
    return hasLostLead || now - busyAt > IDLE_MILLIS;
  }

  /** Whether a commit may let a waiting call go on. */
  boolean awaitsRecords() {
    return placer.awaitsRecords();
  }

  /** Returns when the next turn is due. */
  long turn(long millis) {
    now = millis;
    placer.setTime(now, host.replica.progress().slots().value());
    placer.setBytesMax(host.bytesMax.getAsLong());
    List.copyOf(attended).forEach(this::read);
    // After the frames, so that a call sees each commit that its client has heard of.
    long last = store.lastOrder();
    boolean hasAll = false;
    while (!hasAll && placer.order() <= last) {
      FeedEvent event = records.next();
      hasAll = event == null;
      recordsOf(event, placer.order()).forEach(placer::observe);
    }
    long advanceAt = advance();
    if (now >= tickAt) {
      tick();
    }
    boolean hasMore =
        !hasAll || (!placer.isBehind() && attended.stream().anyMatch(this::isReadable));
    return hasMore ? now : Math.min(tickAt, advanceAt);
  }

  /** Returns when to do so again. */
  private long advance() {
    if (placer.endRound()) {
      gathering.answered(answer(), now);
    }
    boolean isHeld = gathering.holds(now);
    if (!isHeld) {
      if (!placer.hasRound()) {
        gathering.planned(now);
      }
      placer.advance().forEach(this::submit);
    }
    int _ = answer();
    return isHeld ? gathering.until() : placer.nextAdvanceAt();
  }

  private boolean isReadable(PlaceStream stream) {
    Client client = stream.client;
    return stream.hasFrame() && (client == null || placer.accepts(client));
  }

  private void read(PlaceStream stream) {
    try {
      while (!stream.hasEnded() && !placer.isBehind() && isReadable(stream)) {
        boolean isNew = stream.client == null;
        gathering.arrive(intake.take(stream));
        if (isNew) {
          opened(stream, Objects.requireNonNull(stream.client));
        }
      }
    } catch (RequestFailure failure) {
      stream.end(failure);
    }
    Client client = stream.client;
    if (client != null && client.isClosed()) {
      stream.end(
          Errors.of(
              ErrorReason.REPLICA_STALLED,
              "a later stream has the same client ID; continue on a new one"));
    }
    if (stream.isDrained() && (client == null || (placer.isDone(client) && !client.hasNews()))) {
      stream.complete();
    }
    if (stream.hasEnded()) {
      streams.remove(stream);
      attended.remove(stream);
      if (client != null) {
        byClient.remove(client);
        placer.close(client);
      }
    } else if (!stream.hasFrame()) {
      attended.remove(stream);
    }
  }

  private void opened(PlaceStream stream, Client client) {
    byClient.put(client, stream);
    stream.send(List.of(), List.of(), placer.answeredThrough(client));
  }

  private void submit(Commit commit) {
    Submission submission = new Submission(commit);

    Client author = commit.author();
    if (commit.command() instanceof Command.KeepAlive renewal) {
      store.submitInternal(renewal, submission::onOutcome, submission::onNoOutcome);
    } else if (author == null) {
      store.submitTrusted(commit.command(), submission);
    } else {
      Payload encoded = Payload.wrap(CommandEncoder.encodeSent(commit.transaction()));
      store.submit(Credentials.of(author).call(), encoded, submission);
    }
    // Its result is counted on this thread too, so it cannot come first.
    host.commitsUnderWay++;
  }

  /** Brings the result of a commit to the host's thread. */
  private final class Submission extends PendingCommit {
    private final Commit commit;

    Submission(Commit commit) {
      this.commit = commit;
    }

    @Override
    protected Waiter waiter() {
      return Waiter.within(Sender.PLACER, System.nanoTime());
    }

    @Override
    protected void onOutcome(Outcome outcome) {
      Client author = commit.author();
      Authorizer access = host.backend.access();
      report(
          new Commit.Decided(
              author == null ? outcome : access.shownTo(Credentials.of(author).call(), outcome)));
    }

    @Override
    protected void onRejected(RequestFailure failure) {
      Client author = commit.author();
      boolean needsRenewal =
          author != null
              && !author.isClosed()
              && host.backend.access().needsRenewal(Credentials.of(author).who());
      boolean isPassing = failure.isRetryable() && failure.reason() != ErrorReason.STORE_FULL;
      report(
          needsRenewal || isPassing
              ? new Commit.Busy(failure.getMessage())
              : new Commit.Rejected(Intake.statusOf(failure), failure.getMessage()));
    }

    @Override
    protected void onNoOutcome(RequestAnswer answer) {
      report(
          switch (answer) {
            case RequestAnswer.Overloaded _ -> new Commit.Busy("the store is overloaded");
            case RequestAnswer.TooLarge large ->
                new Commit.Rejected(Answer.Status.INVALID, large.toString());
            default -> null;
          });
    }

    /** Null: this term cannot go on. */
    private void report(Commit.@Nullable Result result) {
      host.execute(() -> {
        host.commitsUnderWay--;
        if (result == null) {
          hasLostLead = true;
        } else {
          commit.resolve(result);
        }
      });
    }
  }

  /** Returns how many answers it has sent. */
  private int answer() {
    int sent = 0;
    Map<PlaceStream, List<Answer>> unconfirmed = new LinkedHashMap<>();
    for (Client client : placer.takeNotified()) {
      PlaceStream stream = byClient.get(client);
      if (stream != null && !client.isClosed()) {
        List<Answer> sure = new ArrayList<>();
        for (Answer answer : client.takeAnswers()) {
          host.answers.incrementAndGet(answer.status());
          (isAboutState(answer)
                  ? unconfirmed.computeIfAbsent(stream, _ -> new ArrayList<>())
                  : sure)
              .add(answer);
        }
        List<Client.Turn> turns = client.takeTurns();
        if (!sure.isEmpty() || !turns.isEmpty()) {
          stream.send(sure, turns, placer.answeredThrough(client));
        }
        sent += sure.size();
        attendIfDrained(stream);
      }
    }
    if (!unconfirmed.isEmpty()) {
      confirm(unconfirmed);
    }
    return sent;
  }

  /** A leader that has been replaced without knowing it would give these from an old state. */
  private static boolean isAboutState(Answer answer) {
    return switch (answer.status()) {
      case EXISTS, FULL, NEVER_FITS, REFUSED -> true;
      case PLACED, WITHDRAWN, INVALID, DENIED, OVERLOADED, UNKNOWN -> false;
    };
  }

  private void confirm(Map<PlaceStream, List<Answer>> answers) {
    answers.keySet().forEach(stream -> stream.confirmations++);
    host.confirm(
        () ->
            answers.forEach((stream, own) -> {
              stream.confirmations--;
              if (host.leads(ballot)) {
                stream.send(own, List.of(), stream.answeredThrough);
                attendIfDrained(stream);
              }
            }),
        failure -> answers.keySet().forEach(stream -> stream.end(failure)));
  }

  private void attendIfDrained(PlaceStream stream) {
    if (stream.isDrained()) {
      host.attend(stream);
    }
  }

  private void tick() {
    tickAt = now + TICK_MILLIS;
    busyAt = streams.isEmpty() && placer.isIdle() ? busyAt : now;
    byClient.forEach((client, stream) -> {
      if (client.isClosed() || stream.credentials.isRefused()) {
        stream.abandonIfRefused();
        attended.add(stream);
      } else if (now - stream.sentAt >= HEARTBEAT_MILLIS && stream.isWritable()) {
        stream.send(List.of(), List.of(), placer.answeredThrough(client));
      }
    });
    AccessPolicy rules = host.backend.access().policy();
    if (!rules.equals(checkedRules)) {
      checkedRules = rules;
      byClient.keySet().forEach(intake::checkAgain);
    }
    if (now >= figuresAt) {
      figuresAt = now + FIGURES_MILLIS;
      host.publish(placer.figures());
      leases.poll(byClient.keySet(), placer);
    }
  }

  ListWaitingReply list(KeyRange keys, int limit, Credentials reader) {
    placer.setTime(host.millis(), 0);
    return PlaceReplies.of(placer.list(keys, limit), reader, host.backend.access());
  }

  void end(RequestFailure why) {
    records.close();
    streams.forEach(stream -> stream.end(why));
  }
}
