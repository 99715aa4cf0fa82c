package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.RequestAnswer;

/** Receives the answers of consensus. It runs on the driver's threads and must not block. */
@FunctionalInterface
public interface Answers {
  /**
   * The final answer for {@code ticket}. It may come before {@link ReplicaDriver#propose} or {@link
   * ReplicaDriver#read} returns.
   */
  void answer(long ticket, RequestAnswer verdict);
}
