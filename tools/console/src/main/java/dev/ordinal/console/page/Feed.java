package dev.ordinal.console.page;

import java.io.IOException;
import java.util.function.Consumer;

/** Sends events until it is done, or interrupted because the connection has closed. */
public interface Feed {
  void produce(Consumer<Object> events) throws IOException, InterruptedException;
}
