package dev.ordinal.server.process;

import java.security.Security;

/** The JVM's cache of host names. */
public final class NameCache {
  private static final String SECONDS = "1";

  private NameCache() {}

  /**
   * By default, the JVM keeps an address for 30 seconds, and a failed lookup for 10. A member that
   * returns with a new address, as a pod does, would stay unreachable that long. Must be called
   * before the first lookup.
   */
  public static void shorten() {
    Security.setProperty("networkaddress.cache.ttl", SECONDS);
    Security.setProperty("networkaddress.cache.negative.ttl", SECONDS);
  }
}
