package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.common.Printable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one replica answered; exactly one of {@code answer} and {@code problem} is there.
 *
 * @param problem why it did not answer
 * @param refused whether the replica runs, but does not serve this caller
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Reply<T>(
    String address,
    @JsonUnwrapped @Nullable T answer,
    @Nullable String problem,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean refused) {
  /**
   * Asks all replicas concurrently. Once one answer is {@code enough}, the others get {@code rest}
   * to arrive.
   */
  static <T> List<Reply<T>> ofAll(
      OrdinalClient client, Function<String, T> question, Predicate<T> enough, Duration rest) {
    List<String> addresses = client.addresses();
    CompletableFuture<Void> sufficient = new CompletableFuture<>();
    List<CompletableFuture<Reply<T>>> replies =
        addresses.stream()
            .map(address ->
                CompletableFuture.supplyAsync(
                    () -> of(address, question), Thread.ofPlatform().daemon()::start))
            .toList();
    for (CompletableFuture<Reply<T>> reply : replies) {
      var _ =
          reply.thenAccept(given -> {
            if (given.answer != null && enough.test(given.answer)) {
              sufficient.complete(null);
            }
          });
    }
    CompletableFuture.anyOf(
            CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new)),
            sufficient.thenRunAsync(
                () -> {},
                CompletableFuture.delayedExecutor(rest.toMillis(), TimeUnit.MILLISECONDS)))
        .join();
    return IntStream.range(0, addresses.size())
        .mapToObj(i -> replies.get(i).getNow(silent(addresses.get(i), rest)))
        .toList();
  }

  /**
   * Adds the reply of the leader if none of {@code replies} is from it, but one names it. So the
   * address of any one replica is enough.
   *
   * @param status the replica's status within an answer
   */
  static <T> List<Reply<T>> withLeader(
      List<Reply<T>> replies, Function<String, T> question, Function<T, ReplicaStatus> status) {
    List<ReplicaStatus> known =
        replies.stream().flatMap(reply -> Stream.ofNullable(reply.answer)).map(status).toList();
    if (known.stream().anyMatch(one -> one.role() == ReplicaStatus.Role.LEADER)) {
      return replies;
    }
    Stream<Reply<T>> leader =
        known.stream()
            .map(ReplicaStatus::leaderAddress)
            .filter(address -> !address.isEmpty())
            .filter(address -> replies.stream().noneMatch(reply -> reply.address.equals(address)))
            .limit(1)
            .map(address -> of(address, question));
    return Stream.concat(replies.stream(), leader).toList();
  }

  /** The same reply with its answer converted. */
  <F> Reply<F> as(Function<T, F> form) {
    return new Reply<>(address, answer == null ? null : form.apply(answer), problem, refused);
  }

  /** The exit code of a verb that lacks an answer. A refusal is no sign that the store is down. */
  static ExitCode failureOf(List<? extends Reply<?>> replies) {
    return replies.stream().anyMatch(Reply::refused) ? ExitCode.REFUSED : ExitCode.UNAVAILABLE;
  }

  /** Why there is no answer, on one line. */
  String complaint() {
    return "%s %s: %s".formatted(address, refused ? "refuses this caller" : "is down", reason());
  }

  private String reason() {
    String text = String.valueOf(problem);
    return text.contains("Connection refused") ? "no process listens there" : Printable.line(text);
  }

  private static <T> Reply<T> of(String address, Function<String, T> question) {
    try {
      return new Reply<>(address, question.apply(address), null, false);
    } catch (OrdinalException problem) {
      return new Reply<>(address, null, problem.getMessage(), isRefusal(problem));
    }
  }

  /** A certificate that is refused in the TLS handshake fails the connection, not the call. */
  private static boolean isRefusal(OrdinalException problem) {
    return problem.kind() == OrdinalException.Kind.REFUSED
        || String.valueOf(problem.getMessage()).contains("refused the certificate of this program");
  }

  private static <T> Reply<T> silent(String address, Duration rest) {
    return new Reply<>(address, null, "no answer within %d ms".formatted(rest.toMillis()), false);
  }
}
