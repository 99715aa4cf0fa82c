package dev.ordinal.simulation.world;

import static java.util.stream.Collectors.joining;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.Observer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Words a run for a reader. It leaves out ticks, heartbeats and their replies. */
final class Transcript implements Observer {
  private final StringBuilder text = new StringBuilder();

  /** What each write that was started contains. */
  private final Map<Write, String> writes = new HashMap<>();

  private boolean isRecording;

  private record Write(int node, long group) {}

  /** Adds a paragraph of explanation. Whatever precedes the first one is left out. */
  void explain(String paragraph) {
    text.append(isRecording ? "\n" : "");
    paragraph.lines().forEach(line -> text.append("# ").append(line).append('\n'));
    isRecording = true;
  }

  void add(long now, int node, @Nullable String words) {
    if (isRecording && words != null) {
      text.append("%5d ms  node %d  %s\n".formatted(now / Conditions.MILLISECOND, node, words));
    }
  }

  String text() {
    return text.toString();
  }

  @Override
  public void event(long now, int member, Event event) {
    if (event instanceof Event.Received(int from, Message message)) {
      String words = words(message);
      add(now, member, words == null ? null : "from %d: %s".formatted(from, words));
    } else if (event instanceof Event.Persisted(long group)) {
      add(now, member, "has synced " + writes.get(new Write(member, group)));
    }
  }

  @Override
  public void effect(long now, int member, Action effect) {
    if (effect instanceof Action.Persist(long group, List<LogChange> changes)) {
      writes.put(
          new Write(member, group),
          changes.stream().map(Transcript::words).filter(Objects::nonNull).collect(joining(", ")));
    } else if (effect instanceof Action.Apply apply) {
      add(now, member, "decides " + words(apply.logged()));
    } else if (effect instanceof Action.Observe(Observation observation)) {
      add(now, member, words(observation));
    }
  }

  /** A story explains its faults itself. */
  @Override
  public void surroundings(long now, int member, String what) {}

  private static @Nullable String words(Message message) {
    String details =
        switch (message) {
          case Message.Heartbeat _, Message.HeartbeatReply _, Message.Report _ -> null;
          case Message.Probe _ -> "";
          case Message.ProbeReply reply -> reply.granted() ? "granted" : "refused";
          case Message.Promise promise ->
              "decided %d, tail %s".formatted(promise.decided(), words(promise.tail()));
          case Message.Accepted accepted -> "through " + accepted.matched();
          case Message.Sync sync -> "after %d, %s".formatted(sync.decided(), words(sync.entries()));
          case Message.WithEntries carrier -> words(carrier.entries());
          case Message.Commit commit -> "through " + commit.leaderDecided();
          case Message.Want want -> "after " + want.decided();
          case Message.Closed closed -> "configuration %d has begun".formatted(closed.successor());
          case Message.Prepare _, Message.Transfer _, Message.Resigned _ -> "";
          default -> message.toString();
        };
    String ballot = message instanceof Message.InBallot in ? " " + in.ballot() : "";
    return details == null
        ? null
        : message.getClass().getSimpleName() + ballot + (details.isEmpty() ? "" : "  " + details);
  }

  private static @Nullable String words(LogChange change) {
    return switch (change) {
      case LogChange.Append(LoggedEntry logged) -> words(logged);
      case LogChange.TruncateFrom(long slot) -> "truncation at slot " + slot;
      case LogChange.SetBallots(var promised, var accepted) ->
          (promised.equals(accepted) ? "accepted " : "promised ") + promised;
      case LogChange.SetRange(var range) -> "configuration " + range.configuration().number();
      case LogChange.RaiseBase _, LogChange.SetDecided _ -> null;
    };
  }

  private static @Nullable String words(Observation observation) {
    return switch (observation) {
      case Observation.Campaigned(var ballot) -> "CAMPAIGNS in " + ballot;
      case Observation.Elected(var ballot) -> "LEADS " + ballot;
      case Observation.SteppedDown(var _, var reason) -> "STEPS DOWN: " + reason;
      case Observation.ConfigurationChanged(var now, boolean _) ->
          "enters configuration %d, with the voters %s".formatted(now.number(), now.voters());
      default -> null;
    };
  }

  private static String words(List<LoggedEntry> entries) {
    return entries.stream().map(Transcript::words).collect(joining(" ", "[", "]"));
  }

  private static String words(LoggedEntry logged) {
    String content =
        switch (logged.entry().kind()) {
          case BARRIER -> "barrier";
          case STOP_SIGN -> "stop-sign";
          case BATCH ->
              Batch.decode(logged.entry().payload()).stream()
                  .map(command -> new String(command.bytes(), StandardCharsets.UTF_8))
                  .collect(joining("+"));
        };
    return logged.slot() + ":" + content;
  }
}
