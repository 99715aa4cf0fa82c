package dev.ordinal.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** TCP ports on loopback for replicas. */
public final class Ports {
  /** Each reservation is an open file. */
  static final int RESERVED_MAX = 500;

  private static final int PORT_MAX = 65_535;

  /** Well-known ports are below this. */
  private static final int FREE_FROM = 10_000;

  /** Released test data and the script learn use ports from here on without reserving them. */
  private static final int FREE_UNTIL = 23_000;

  /** The start of the ephemeral range, on systems that do not report it. */
  private static final int EPHEMERAL_FROM = 32_768;

  private static final int ENOUGH = 1_000;
  private static final int ATTEMPTS = 20;
  private static final Path EPHEMERAL_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");

  /** Oldest first. */
  private static final Queue<DatagramSocket> RESERVED = new ArrayDeque<>();

  private Ports() {}

  /**
   * Returns {@code count} free ports. They are below the ephemeral range, if that leaves enough:
   * otherwise an outgoing connection could take one before it is used, or while its replica is
   * down.
   *
   * <p>The 500 ports that this process got most recently stay reserved: no other call returns them,
   * in any process. Another program may still take one; a replica that finds its port taken reports
   * that and exits.
   */
  public static List<Integer> free(int count) {
    return free(count, FREE_FROM, middle());
  }

  private static int until() {
    int ephemeralFrom = ephemeralFrom();
    return ephemeralFrom - FREE_FROM < ENOUGH ? FREE_UNTIL : Math.min(ephemeralFrom, FREE_UNTIL);
  }

  /** Single ports lie below this port, so that they leave long gaps above it. */
  private static int middle() {
    return (FREE_FROM + until()) / 2;
  }

  private static synchronized List<Integer> free(int count, int from, int until) {
    int size = until - from;
    int first = ThreadLocalRandom.current().nextInt(size);
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < size && ports.size() < count; i++) {
      int port = from + (first + i) % size;
      if (reserve(port)) {
        ports.add(port);
      }
    }
    if (ports.size() < count) {
      throw new IllegalStateException(
          "only %d of %d ports from %d to %d on loopback are free"
              .formatted(ports.size(), count, from, until - 1));
    }
    return List.copyOf(ports);
  }

  /** Reserves {@code count} consecutive ports, as {@link #free} does, and returns the first. */
  public static int consecutive(int count) {
    for (int i = 0; i < ATTEMPTS; i++) {
      List<Integer> ports = free(count, middle(), until());
      if (ports.getLast() - ports.getFirst() == count - 1) {
        return ports.getFirst();
      }
    }
    throw new IllegalStateException(
        "found no %d consecutive free ports on loopback".formatted(count));
  }

  /**
   * Holds the UDP port of the same number. That does not hinder a TCP listener, all processes see
   * it, and it ends with this process. It comes before the probe, which listens for a moment and
   * could hinder the port's owner.
   */
  private static boolean reserve(int port) {
    DatagramSocket reservation;
    try {
      reservation = new DatagramSocket(port, InetAddress.getLoopbackAddress());
    } catch (BindException reserved) {
      return false;
    } catch (SocketException e) {
      throw new UncheckedIOException("cannot reserve port %d on loopback".formatted(port), e);
    }
    if (!isFree(port)) {
      reservation.close();
      return false;
    }
    RESERVED.add(reservation);
    if (RESERVED.size() > RESERVED_MAX) {
      RESERVED.remove().close();
    }
    return true;
  }

  /** The first port that an outgoing connection can get. */
  static int ephemeralFrom() {
    if (!Files.isReadable(EPHEMERAL_RANGE)) {
      return EPHEMERAL_FROM;
    }
    try (Scanner firstAndLast = new Scanner(EPHEMERAL_RANGE, StandardCharsets.US_ASCII)) {
      return firstAndLast.nextInt();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + EPHEMERAL_RANGE, e);
    }
  }

  /** Whether nobody listens on {@code port} of loopback now. */
  public static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException | IllegalArgumentException takenOrInvalid) {
      return false;
    }
  }

  /** {@code count} ports from {@code first} up. */
  public static List<Integer> from(int first, int count) {
    if (first < 1 || first + count - 1 > PORT_MAX) {
      throw new IllegalArgumentException(
          "%d ports from %d up do not all lie between 1 and 65535".formatted(count, first));
    }
    return IntStream.range(first, first + count).boxed().toList();
  }
}
