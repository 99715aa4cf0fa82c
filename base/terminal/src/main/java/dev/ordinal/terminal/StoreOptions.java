package dev.ordinal.terminal;

import java.util.List;
import picocli.CommandLine.Option;

/** The addresses of the store: a picocli mixin. */
public class StoreOptions extends TlsOptions {
  /** An environment variable: {@code HOST:PORT,…}. */
  public static final String VARIABLE = "ORDINAL_ADDRESSES";

  /** What {@code ordinal up} listens on unless it is told otherwise. */
  public static final String OF_UP = "127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413";

  @Option(
      names = "--addresses",
      split = ",",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:" + VARIABLE + ":-" + OF_UP + "}",
      description =
          "Replicas of the store, any of them. Default: ORDINAL_ADDRESSES, or the replicas of"
              + " 'ordinal up'.")
  private List<String> addresses = List.of();

  /** Replicas, host:port. */
  public List<String> addresses() {
    return addresses;
  }
}
