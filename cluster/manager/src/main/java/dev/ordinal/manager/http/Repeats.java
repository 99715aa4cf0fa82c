package dev.ordinal.manager.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.UUID;

/**
 * Recognises retried requests. Most clients mark them. For others, such as the AWS CLI, a request
 * counts as a retry if the same one has failed to get its answer from this manager within the last
 * minute.
 */
final class Repeats {
  private static final Duration REMEMBERED = Duration.ofMinutes(1);
  private static final int REMEMBERED_MAX = 10_000;

  /** The tokens of requests whose answer was not delivered, by their content. */
  private final Cache<String, String> unanswered =
      Caffeine.newBuilder().expireAfterWrite(REMEMBERED).maximumSize(REMEMBERED_MAX).build();

  /**
   * Returns the token of a request; a retry gets that of the first attempt.
   *
   * @param said the client's own ID of the request; empty: none
   * @param asked the content of the request
   */
  String token(String said, String asked) {
    if (!said.isEmpty()) {
      return said;
    }
    String earlier = unanswered.asMap().remove(asked);
    return earlier == null ? UUID.randomUUID().toString() : earlier;
  }

  /** Remembers a request whose answer was not delivered, unless the client marks retries itself. */
  void unanswered(String said, String asked, String token) {
    if (said.isEmpty()) {
      unanswered.put(asked, token);
    }
  }
}
