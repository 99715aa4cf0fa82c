package dev.ordinal.manager.protocol;

import org.jspecify.annotations.Nullable;

/** An agent accepts a message, or refuses it for {@code reason}. */
public record Ack(
    @Nullable String cluster,
    @Nullable String containerInstance,
    @Nullable String messageId,
    @Nullable String reason) {
  public static final String TYPE = "AckRequest";
  public static final String REFUSAL = "NackRequest";
}
