package dev.ordinal.server.backlog;

/**
 * Who shares the store with others. Identities get equal shares, and each divides its share among
 * its senders. The proposals of one sender keep their order.
 *
 * @param identity empty without access control
 * @param connection tells the senders of an identity apart
 */
public record Sender(String identity, long connection) {
  /** The store's own commands, such as ticks and renewals. They never wait. */
  public static final Sender STORE = new Sender("/store", 0);

  /** The placer, which shares its turns among its own clients. */
  public static final Sender PLACER = new Sender("/placer", 0);

  /** The same connection's sessions and leases, which do not wait for its transactions. */
  public Sender aside() {
    return new Sender(identity, ~connection);
  }
}
