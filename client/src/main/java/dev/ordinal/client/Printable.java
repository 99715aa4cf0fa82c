package dev.ordinal.client;

/**
 * Escapes untrusted bytes and text for display on one line.
 *
 * @deprecated Escaping is not the client's job. {@link Key#toString} and {@link Value#toString}
 *     already return escaped text.
 */
@Deprecated(since = "0.4.0")
public final class Printable {
  private Printable() {}

  /** Escapes {@code text} unambiguously. */
  public static String of(String text) {
    return dev.ordinal.common.Printable.of(text);
  }

  /** Reads {@code bytes} as UTF-8, and escapes them unambiguously. */
  public static String of(byte[] bytes) {
    return dev.ordinal.common.Printable.of(bytes);
  }

  /** Escapes a whole message so that it stays on one line. Escaped parts do not change again. */
  public static String line(String message) {
    return dev.ordinal.common.Printable.line(message);
  }
}
