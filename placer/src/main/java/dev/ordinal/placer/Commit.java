package dev.ordinal.placer;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A command that the placer's host must submit. The commands of a round go in their order. */
public final class Commit {
  private final @Nullable Client author;
  private final Command command;
  private final Consumer<Result> handler;
  private @Nullable Result result;

  /** What became of it. If that is unknown, leadership was lost, and the placer is discarded. */
  public sealed interface Result {}

  /** It went through the log. */
  public record Decided(Outcome outcome) implements Result {}

  /** It had no effect, and the same command never will. */
  public record Rejected(Answer.Status status, String text) implements Result {}

  /** It had no effect, but may be sent again. */
  public record Busy(String text) implements Result {}

  Commit(@Nullable Client author, Command command, Consumer<Result> handler) {
    this.author = author;
    this.command = command;
    this.handler = handler;
  }

  /** The client with whose rights the transaction commits; null for the store's own command. */
  public @Nullable Client author() {
    return author;
  }

  public Command command() {
    return command;
  }

  /** Its transaction. A commit with an author always has one. */
  public Transaction transaction() {
    return ((Command.Submit) command).transaction();
  }

  /** Reports its result, on the placer's thread. */
  public void resolve(Result known) {
    result =
        switch (known) {
          case Decided(Outcome.RulesChanged _) -> new Busy("the access rules keep changing");
          case Decided(Outcome.SlotFull _) ->
              new Busy("the store is busy with costly transactions");
          case Decided(Outcome.Malformed(String why)) -> new Rejected(Answer.Status.INVALID, why);
          case Decided _, Rejected _, Busy _ -> known;
        };
  }

  /** Whether it has a result, and the records through that result have been observed. */
  boolean isResolvedAt(long order) {
    return switch (result) {
      case null -> false;
      case Decided(Outcome.Committed committed) -> committed.order() <= order;
      case Decided(Outcome.Refused refused) -> refused.currentOrder() <= order;
      case Decided(Outcome.Evaluated evaluated) -> evaluated.order() <= order;
      case Decided _, Rejected _, Busy _ -> true;
    };
  }

  void handle() {
    handler.accept(Objects.requireNonNull(result));
  }
}
