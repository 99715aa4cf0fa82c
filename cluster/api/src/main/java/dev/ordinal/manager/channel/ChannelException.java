package dev.ordinal.manager.channel;

import java.io.IOException;

/** A channel was refused, has failed or is closed. The message is meant for the user. */
public final class ChannelException extends IOException {
  private static final long serialVersionUID = 1L;

  public ChannelException(String message) {
    super(message);
  }
}
