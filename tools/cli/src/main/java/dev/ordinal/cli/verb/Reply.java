package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Printable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What one replica answered; exactly one of {@code answer} and {@code problem} is there.
 *
 * @param problem why it did not answer
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Reply<T>(String address, @JsonUnwrapped @Nullable T answer, @Nullable String problem) {
  /**
   * Asks all replicas at once. When one has given an answer that is {@code enough}, the others have
   * {@code rest} to give theirs.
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

  /** The same with another form of the answer. */
  <F> Reply<F> as(Function<T, F> form) {
    return new Reply<>(address, answer == null ? null : form.apply(answer), problem);
  }

  /** The problem in words, on one line. */
  String reason() {
    String text = String.valueOf(problem);
    return text.contains("Connection refused") ? "no process listens there" : Printable.line(text);
  }

  private static <T> Reply<T> of(String address, Function<String, T> question) {
    try {
      return new Reply<>(address, question.apply(address), null);
    } catch (OrdinalException problem) {
      return new Reply<>(address, null, problem.getMessage());
    }
  }

  private static <T> Reply<T> silent(String address, Duration rest) {
    return new Reply<>(address, null, "no answer within %d ms".formatted(rest.toMillis()));
  }
}
