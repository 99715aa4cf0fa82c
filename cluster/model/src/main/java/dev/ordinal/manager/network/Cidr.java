package dev.ordinal.manager.network;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A block of IPv4 addresses.
 *
 * @param first its lowest address, as an unsigned number
 * @param bits the length of its prefix
 */
public record Cidr(long first, int bits) {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern FORM =
      Pattern.compile(String.join("\\.", OCTET, OCTET, OCTET, OCTET) + "(?:/(3[0-2]|[12]?\\d))?");

  public static final Cidr LOOPBACK = of("127.0.0.0/8");

  /** Reads a block or a single address, or throws {@link IllegalArgumentException}. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Cidr of(String text) {
    return parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is no block of IPv4 addresses, such as 10.200.0.0/14".formatted(text)));
  }

  /** Reads a block or a single address; empty: the text is neither. */
  public static Optional<Cidr> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long first = 0;
    for (int octet = 1; octet <= Integer.BYTES; octet++) {
      first = (first << Byte.SIZE) + Integer.parseInt(parts.group(octet));
    }
    String bits = parts.group(Integer.BYTES + 1);
    return Optional.of(new Cidr(first, bits == null ? Integer.SIZE : Integer.parseInt(bits)))
        .filter(block -> block.first % block.size() == 0);
  }

  /** Whether the text is one IPv4 address, and so is safe in a command. */
  public static boolean isAddress(String text) {
    return !text.contains("/") && parse(text).isPresent();
  }

  public long size() {
    return 1L << (Integer.SIZE - bits);
  }

  /** Returns the address that is {@code offset} above the first. */
  public String address(int offset) {
    long address = first + offset;
    return IntStream.of(24, 16, 8, 0)
        .mapToObj(shift -> Long.toString((address >> shift) & 0xFF))
        .collect(Collectors.joining("."));
  }

  /** Returns one of the equal parts that have a prefix of {@code partBits}, by number from 0. */
  public Cidr part(int partBits, int number) {
    return new Cidr(first + ((long) number << (Integer.SIZE - partBits)), partBits);
  }

  public boolean overlaps(Cidr other) {
    return first < other.first + other.size() && other.first < first + size();
  }

  public boolean contains(Cidr other) {
    return bits <= other.bits && overlaps(other);
  }

  /** Whether the text is an address of this block. */
  public boolean contains(String address) {
    return isAddress(address) && overlaps(of(address));
  }

  @JsonValue
  @Override
  public String toString() {
    return address(0) + "/" + bits;
  }
}
