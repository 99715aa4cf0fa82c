package dev.ordinal.cli.demo;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.StoreFailures;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.local.ReplicaEnded;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** How the demo copes with a busy machine: it waits, says so, and at last explains its failure. */
final class BusyMachine {
  /** The longest wait for one step of the store. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration NOTICE_AFTER = Duration.ofSeconds(15);

  private BusyMachine() {}

  static ClientBuilder patientClient(List<String> addresses) {
    return OrdinalClient.builder(addresses).commitTimeout(PATIENCE).readTimeout(PATIENCE);
  }

  /** Prints a notice if the result is not completed soon. */
  static CompletableFuture<Boolean> noticeUnlessReady() {
    CompletableFuture<Boolean> ready = new CompletableFuture<>();
    var _ =
        ready
            .completeOnTimeout(false, NOTICE_AFTER.toSeconds(), TimeUnit.SECONDS)
            .thenAccept(isReady -> {
              if (!isReady) {
                System.err.println("The store is slow to start, as on a busy machine. Waiting ...");
              }
            });
    return ready;
  }

  /** Adds advice if the store has not answered in time. Any other failure stays as it is. */
  static Exception explained(Exception failure) {
    boolean isWrapper =
        failure instanceof ExecutionException || failure instanceof CompletionException;
    Exception cause = isWrapper && failure.getCause() instanceof Exception own ? own : failure;
    if (!isUnanswered(cause)) {
      return failure;
    }
    return new StoreFailure(
        ("gave up waiting for the store: %s. This machine or its disk may be too busy. Run the demo"
                + " again, perhaps with --replicas 1")
            .formatted(
                cause instanceof NotCommittedException commit ? why(commit) : cause.getMessage()),
        failure);
  }

  private static boolean isUnanswered(Exception failure) {
    return switch (failure) {
      case NotCommittedException commit ->
          commit.outcome() instanceof Outcome.Unknown
              || commit.outcome() instanceof Outcome.NotAccepted;
      case ReplicaEnded _ -> false;
      default ->
          new StoreFailures().exitCode(failure).equals(OptionalInt.of(ExitCode.UNAVAILABLE.code()));
    };
  }

  /** The exception's own advice is for programmers. */
  private static String why(NotCommittedException commit) {
    return switch (commit.outcome()) {
      case Outcome.Unknown unknown -> unknown.reason();
      case Outcome.NotAccepted refusal -> refusal.reason();
      case Outcome other -> other.toString();
    };
  }
}
