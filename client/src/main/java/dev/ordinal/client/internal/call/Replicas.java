package dev.ordinal.client.internal.call;

import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.tls.TlsCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The known replicas, their channels and the presumed leader. Confined to the event loop.
 *
 * <p>Channels run their callbacks on the loop ({@code directExecutor}), so a reply reaches its
 * future without a thread switch.
 */
public final class Replicas {
  private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

  private static final int KNOWN_MAX = 64;

  /**
   * The longest timeout for one attempt on a fast store. It exceeds the time of a normal leader
   * election.
   */
  public static final Duration ATTEMPT_TIMEOUT_MAX = Duration.ofSeconds(3);

  /** A call's timeout is divided so that this many replicas can be tried. */
  private static final int REPLICAS_TRIED = 3;

  private static final Duration CLOSING_LOOK = Duration.ofMillis(2);
  private static final int CLOSING_LOOKS_MAX = 1_000;

  private final ClientLoop loop;
  private final ClientSettings settings;
  private final Set<String> given;
  private final List<String> known;
  private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();
  private final StoreIdentity store;
  private final LatestHistory history = new LatestHistory();
  private final LastOutcome lastOutcome = new LastOutcome();

  /** Channels that take no new calls, and may not have ended yet. */
  private final List<ManagedChannel> retired = new ArrayList<>();

  private final SlowestAnswer slowest = new SlowestAnswer();
  private final LeaderCheck leaderCheck;
  private String leader;
  private String reader;

  /** The certificate chain that the channels present. */
  private List<X509Certificate> shown;

  private String problem = "no replica could be reached";

  /** The index of the last replica that was guessed to lead without a hint. */
  private int guess;

  /**
   * @param readerIndex which of the addresses serves reads first, to spread clients
   */
  public Replicas(ClientLoop loop, ClientSettings settings, int readerIndex) {
    this.loop = loop;
    this.settings = settings;
    this.given = Set.copyOf(settings.addresses());
    this.known = new ArrayList<>(settings.addresses());
    this.store = new StoreIdentity(known, LOG::warn);
    this.leader = known.get(0);
    this.reader = known.get(readerIndex % known.size());
    this.shown = ownCertificates();
    this.leaderCheck = new LeaderCheck(loop, this);
  }

  /** The timeout for a commit at one replica, before failing over. */
  public Duration commitAttemptTimeout() {
    return attemptTimeout(settings.commitTimeout());
  }

  /** The timeout for any other call at one replica, before failing over. */
  public Duration readAttemptTimeout() {
    return attemptTimeout(settings.readTimeout());
  }

  /** A timeout of at least {@code least}, which adapts to the slow answers of all calls. */
  public AdaptiveTimeout adaptive(Supplier<Duration> least) {
    return new AdaptiveTimeout(least, slowest);
  }

  /** Any thread may call it. */
  public ClientSettings settings() {
    return settings;
  }

  private Duration attemptTimeout(Duration timeout) {
    Duration perReplica = part(timeout);
    return perReplica.compareTo(ATTEMPT_TIMEOUT_MAX) < 0 ? perReplica : ATTEMPT_TIMEOUT_MAX;
  }

  /**
   * The shorter timeout for a replica that is not connected yet. It keeps connecting while others
   * are tried, so a slow replica loses nothing and a dead one costs little.
   */
  public Duration unconnected(Duration attemptTimeout) {
    return part(attemptTimeout);
  }

  /** Duration.dividedBy would load BigDecimal, which slows the start of short programs. */
  private Duration part(Duration whole) {
    return Duration.ofNanos(whole.toNanos() / replicasTried());
  }

  private int replicasTried() {
    return Math.min(known.size(), REPLICAS_TRIED);
  }

  /** Where commits and linearizable reads go: the leader, or the next guess. */
  public String leader() {
    return leader;
  }

  public LeaderCheck leaderCheck() {
    return leaderCheck;
  }

  /** Any thread may call it. */
  public StoreIdentity store() {
    return store;
  }

  int knownCount() {
    return known.size();
  }

  boolean knowsSeveral() {
    return known.size() > 1;
  }

  List<String> othersThan(String address) {
    return known.stream().filter(each -> !each.equals(address)).toList();
  }

  /** Where other reads go. */
  public String reader() {
    return reader;
  }

  /**
   * Follows a redirect from {@code from} to {@code address}. The hint is stale, and ignored, if the
   * client has already moved on from {@code from}.
   */
  public void hinted(String from, String address) {
    if (!leader.equals(from)) {
      return;
    }
    add(address);
    leader = address;
  }

  private void add(String address) {
    if (!known.contains(address) && known.size() < KNOWN_MAX) {
      known.add(address);
      store.knows(known);
    }
  }

  /**
   * Updates the known replicas from a member list. Discovered addresses that are not in it are
   * dropped, unless they are in use. Configured addresses stay, because they may be aliases of
   * members.
   */
  public void learn(List<String> members) {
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
    store.knows(known);
    store.listed(reachable);
    guess %= known.size();
    retire(address -> !known.contains(address));
  }

  /** Makes later calls use a new connection. One that has lost packets may stay blocked. */
  public void replace(String address, ManagedChannel silent) {
    retire(each -> each.equals(address) && silent.equals(channels.get(each)));
  }

  /** Shuts down the channels of these addresses gracefully. */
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
   * Tries the next replica as the leader, if {@code address} is still the presumed one. Guesses go
   * round-robin regardless of hints, so hints to a dead or unreachable leader cannot keep a replica
   * from being tried.
   */
  public void leaderFailed(String address) {
    if (!leader.equals(address)) {
      return;
    }
    guess = (guess + 1) % known.size();
    if (known.get(guess).equals(address)) {
      guess = (guess + 1) % known.size();
    }
    leader = known.get(guess);
  }

  public void readerFailed(String address) {
    if (reader.equals(address)) {
      reader = after(address);
    }
  }

  /** The last failure, reported for transactions that were never sent. */
  public String problem() {
    return problem;
  }

  /** An outcome arrived, so earlier failures no longer explain a timeout. */
  public void answered() {
    problem = "the store did not answer in time: send less at once, or allow a longer timeout";
    lastOutcome.arrived(leader);
  }

  public LastOutcome lastOutcome() {
    return lastOutcome;
  }

  void failed(Failure failure) {
    problem = failure.problem();
  }

  private String after(String address) {
    return known.get((known.indexOf(address) + 1) % known.size());
  }

  public ManagedChannel channel(String address) {
    return channels.computeIfAbsent(address, this::open);
  }

  /**
   * Returns the channel, and makes it reconnect at once after a failure. A connection keeps the
   * certificate of its handshake, so all channels are replaced after a renewal.
   */
  public ManagedChannel channelAfterFailure(String address) {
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

    TlsCredentials tls = settings.wire().tls();
    TokenFile token = settings.wire().token();
    boolean isPrivate = token == null || tls != null || Address.isLoopback(host);
    // It is the first, so the others see no headers of another store.
    ClientInterceptor identity = new StoreHeader(store, address);
    List<ClientInterceptor> headers =
        token == null
            ? List.of(identity, history)
            : List.of(identity, history, isPrivate ? token : TokenFile.withheldFrom(address));
    return loop.transport().open(host, port, tls, headers);
  }

  /**
   * Closes the channels, and then the loop. A channel may still schedule timers while gRPC resolves
   * its name, and logs a panic if the loop has ended.
   */
  public void closeWithLoop() {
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
