package dev.ordinal.agent.network;

import com.google.common.base.Suppliers;
import com.google.common.net.InetAddresses;
import dev.ordinal.manager.network.Cidr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Passes queries to the DNS servers that containers would have without the agent. Thread-safe. */
final class Upstream {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Pattern NAMESERVER = Pattern.compile("(?m)^\\s*nameserver\\s+(\\S+)");

  /** Further queries fail, so that dead servers leave threads for the cluster's own names. */
  private static final int QUERIES_MAX = 128;

  private final Semaphore free = new Semaphore(QUERIES_MAX);
  private final Supplier<List<InetSocketAddress>> servers;

  /** The server that answered last is asked first. */
  private volatile int preferred;

  Upstream(Supplier<List<InetSocketAddress>> servers) {
    this.servers = servers;
  }

  /** Follows the files of this machine. */
  static Upstream ofMachine() {
    return new Upstream(
        Suppliers.memoizeWithExpiration(
            () ->
                configured().stream()
                    .filter(InetAddresses::isInetAddress)
                    .map(each ->
                        new InetSocketAddress(
                            InetAddresses.forString(each), SimpleResolver.DEFAULT_PORT))
                    .toList(),
            Duration.ofSeconds(5)));
  }

  /** Returns a server that containers reach without the agent. */
  static Optional<String> fallback() {
    return Stream.concat(
            configured().stream(), nameservers("/run/systemd/resolve/resolv.conf").stream())
        .filter(each -> Cidr.isAddress(each) && !Cidr.LOOPBACK.contains(each))
        .findFirst();
  }

  static List<String> configured() {
    List<String> ofDocker;
    try {
      ofDocker =
          JsonMapper.shared()
              .readTree(read("/etc/docker/daemon.json"))
              .path("dns")
              .valueStream()
              .map(each -> each.asString(""))
              .toList();
    } catch (JacksonException malformed) {
      ofDocker = List.of();
    }
    return ofDocker.isEmpty() ? nameservers("/etc/resolv.conf") : ofDocker;
  }

  private static List<String> nameservers(String file) {
    return NAMESERVER.matcher(read(file)).results().map(each -> each.group(1)).toList();
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
    } catch (IOException missing) {
      return "";
    }
  }

  /** Returns the first answer that is no failure, if there is one. */
  Optional<Message> ask(Message query) {
    if (!free.tryAcquire()) {
      return Optional.empty();
    }
    try {
      List<InetSocketAddress> all = servers.get();
      int first = preferred;
      for (int step = 0; step < all.size(); step++) {
        int index = (first + step) % all.size();
        Optional<Message> answer = ask(all.get(index), query);
        if (answer.isPresent()) {
          preferred = index;
          return answer;
        }
      }
      return Optional.empty();
    } finally {
      free.release();
    }
  }

  private static Optional<Message> ask(InetSocketAddress server, Message query) {
    SimpleResolver resolver = new SimpleResolver(server);
    resolver.setTimeout(PATIENCE);
    resolver.setEDNS((OPTRecord) null);
    try {
      return Optional.of(resolver.send(query))
          .filter(
              answer -> answer.getRcode() != Rcode.SERVFAIL && answer.getRcode() != Rcode.REFUSED);
    } catch (IOException unanswered) {
      return Optional.empty();
    }
  }
}
