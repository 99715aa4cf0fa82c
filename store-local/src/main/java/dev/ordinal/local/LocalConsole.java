package dev.ordinal.local;

/** A running web console beside a local store. */
public interface LocalConsole extends AutoCloseable {
  /** The default port. */
  int PORT = 7400;

  /** Returns the address of the first page. */
  String url();

  @Override
  void close();
}
