package dev.ordinal.client;

import dev.ordinal.client.tls.NettyTls;
import dev.ordinal.client.tls.TlsCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The replicas that are known, a channel to each that is used, and which one is thought to lead.
 * Belongs to the loop.
 *
 * <p>Channels run everything on the loop ({@code directExecutor}), so that a reply reaches its
 * future without a change of thread.
 */
final class Replicas {
  /**
   * The largest reply is a record: a transaction of 4 MiB, with the 4,096 keys of 4 KiB that it may
   * delete by range.
   */
  private static final int INBOUND_BYTES_MAX = 32 << 20;

  private static final int KNOWN_MAX = 64;

  /**
   * How long a replica may be silent: longer than a change of leaders, shorter than people wait.
   */
  static final Duration PATIENCE_MAX = Duration.ofSeconds(3);

  /** How many replicas get their turn before a call's time is over. */
  private static final int TURNS = 3;

  private static final long KEEP_ALIVE_SECONDS = 10;
  private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

  private static final Duration CLOSING_LOOK = Duration.ofMillis(2);
  private static final int CLOSING_LOOKS_MAX = 1_000;

  private final ClientLoop loop;
  private final ClientSettings settings;
  private final Set<String> given;
  private final List<String> known;
  private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();

  /** Channels that take no new calls, and may not have ended yet. */
  private final List<ManagedChannel> retired = new ArrayList<>();

  private String leader;
  private String reader;

  /** Of the certificate that the channels show. */
  private List<X509Certificate> shown;

  private String problem = "no replica could be reached";

  /** Which of the known was last thought to lead without a hint. */
  private int guess;

  /**
   * @param readerIndex which of the addresses serves reads first, to spread clients
   */
  Replicas(ClientLoop loop, ClientSettings settings, int readerIndex) {
    this.loop = loop;
    this.settings = settings;
    this.given = Set.copyOf(settings.addresses());
    this.known = new ArrayList<>(settings.addresses());
    this.leader = known.get(0);
    this.reader = known.get(readerIndex % known.size());
    this.shown = ownCertificates();
  }

  /** How long one replica may take for a commit before another is turned to. */
  Duration commitPatience() {
    return patience(settings.commitTimeout());
  }

  /** How long one replica may take for anything else before another is turned to. */
  Duration readPatience() {
    return patience(settings.readTimeout());
  }

  private Duration patience(Duration timeout) {
    Duration turn = part(timeout);
    return turn.compareTo(PATIENCE_MAX) < 0 ? turn : PATIENCE_MAX;
  }

  /**
   * The part of {@code patience} for one that is not connected. It goes on connecting while others
   * have their turn, so that a slow one loses nothing and a mute one takes little.
   */
  Duration unconnected(Duration patience) {
    return part(patience);
  }

  /** Duration divides with big decimals, which a short program would load for this alone. */
  private Duration part(Duration whole) {
    return Duration.ofNanos(whole.toNanos() / turns());
  }

  private int turns() {
    return Math.min(known.size(), TURNS);
  }

  /** Where commits and linearizable reads go: the leader, or the next guess. */
  String leader() {
    return leader;
  }

  /** Where other reads go. */
  String reader() {
    return reader;
  }

  /**
   * {@code from} does not lead, and says that {@code address} does. Nothing changes if another was
   * turned to since {@code from} was asked: its word is older than that.
   */
  void hinted(String from, String address) {
    if (!leader.equals(from)) {
      return;
    }
    add(address);
    leader = address;
  }

  private void add(String address) {
    if (!known.contains(address) && known.size() < KNOWN_MAX) {
      known.add(address);
    }
  }

  /**
   * These are the members now, of which only those count that have an address. Others that were
   * learned are forgotten, unless they are in use; what was given at the start stays, as it may be
   * another name of a member.
   */
  void learn(List<String> members) {
    List<String> reachable = members.stream().filter(Address::isOne).toList();
    if (reachable.isEmpty()) {
      return;
    }
    known.removeIf(address ->
        !reachable.contains(address)
            && !given.contains(address)
            && !address.equals(leader)
            && !address.equals(reader));
    reachable.forEach(this::add);
    guess %= known.size();
    retire(address -> !known.contains(address));
  }

  /** Lets the channels of these addresses finish their calls, and then end. */
  private void retire(Predicate<String> addresses) {
    retired.removeIf(ManagedChannel::isTerminated);
    channels.forEach((address, channel) -> {
      if (addresses.test(address)) {
        retired.add(channel.shutdown());
      }
    });
    channels.keySet().removeIf(addresses);
  }

  /**
   * {@code address} could not be used as the leader: if it still is the guess, try the next.
   * Guesses take turns, whatever was hinted between them: hints to a leader that is dead, or that
   * cannot be reached from here, must not keep anyone from being asked.
   */
  void leaderFailed(String address) {
    if (!leader.equals(address)) {
      return;
    }
    guess = (guess + 1) % known.size();
    if (known.get(guess).equals(address)) {
      guess = (guess + 1) % known.size();
    }
    leader = known.get(guess);
  }

  void readerFailed(String address) {
    if (reader.equals(address)) {
      reader = after(address);
    }
  }

  /** Why a call failed last, for those that were never sent. */
  String problem() {
    return problem;
  }

  /** An outcome came, so what failed before explains nothing any more. */
  void answered() {
    problem = "the store did not answer in time: send less at once, or allow a longer timeout";
  }

  void failed(OrdinalException cause) {
    problem = "no replica could be reached: " + cause.getMessage();
  }

  private String after(String address) {
    return known.get((known.indexOf(address) + 1) % known.size());
  }

  ManagedChannel channel(String address) {
    return channels.computeIfAbsent(address, this::open);
  }

  /**
   * The channel, made to connect at once if an earlier attempt has failed. A connection shows the
   * certificate that it began with: once that was renewed, new ones take over.
   */
  ManagedChannel channelAfterFailure(String address) {
    List<X509Certificate> present = ownCertificates();
    if (!present.equals(shown)) {
      shown = present;
      retire(any -> true);
    }
    ManagedChannel channel = channel(address);
    channel.resetConnectBackoff();
    return channel;
  }

  private List<X509Certificate> ownCertificates() {
    TlsCredentials tls = settings.wire().tls();
    return tls == null ? List.of() : tls.chain();
  }

  private ManagedChannel open(String address) {
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, colon);
    int port = Integer.parseInt(address.substring(colon + 1));
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(host, port)
            .eventLoopGroup(loop.group())
            .channelType(NioSocketChannel.class)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(INBOUND_BYTES_MAX)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    TlsCredentials tls = settings.wire().tls();
    TokenFile token = settings.wire().token();
    if (token != null) {
      boolean isPrivate = tls != null || Address.isLoopback(host);
      builder.intercept(isPrivate ? token : TokenFile.withheldFrom(address));
    }
    return (tls == null ? builder.usePlaintext() : builder.sslContext(NettyTls.grpcClient(tls)))
        .build();
  }

  /**
   * Ends the channels, and then the loop. A channel may still set timers there while a thread of
   * gRPC looks up its name, and logs a panic if the loop has ended.
   */
  void closeWithLoop() {
    closeWithLoop(CLOSING_LOOKS_MAX);
  }

  private void closeWithLoop(int looksLeft) {
    List<ManagedChannel> all = Stream.concat(channels.values().stream(), retired.stream()).toList();
    all.forEach(ManagedChannel::shutdownNow);
    if (looksLeft == 0 || all.stream().allMatch(ManagedChannel::isTerminated)) {
      loop.close();
    } else {
      loop.after(CLOSING_LOOK, () -> closeWithLoop(looksLeft - 1));
    }
  }
}
