package dev.ordinal.agent.network.plan;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.ordinal.manager.network.Cidr;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the names outside the cluster are looked up.
 *
 * @param servers those that a container of {@code docker run} asks, and the machine's spare ones
 * @param local the servers on loopback that the machine asks first. They may know more, as the
 *     names of a VPN
 * @param search the domains that complete a short name
 */
public record NameServers(List<String> servers, List<String> local, List<String> search) {
  private static final String STUB_OF_SYSTEMD = "127.0.0.53";

  /**
   * Chooses them as Docker does for its default network.
   *
   * @param ofMachine the text of {@code /etc/resolv.conf}
   * @param ofSystemd the text of the file in which systemd-resolved lists its own servers
   */
  public static NameServers of(
      List<String> engineServers, List<String> engineSearch, String ofMachine, String ofSystemd) {
    List<String> own = values(ofMachine, "nameserver");
    String file =
        own.equals(List.of(STUB_OF_SYSTEMD)) && !ofSystemd.isEmpty() ? ofSystemd : ofMachine;
    List<String> search =
        (engineSearch.isEmpty() ? values(file, "search|domain") : engineSearch)
            .stream().filter(domain -> !domain.equals(".")).toList();
    if (!engineServers.isEmpty()) {
      return new NameServers(engineServers, List.of(), search);
    }
    List<String> remote =
        values(file, "nameserver").stream().dropWhile(NameServers::isLoopback).toList();
    return remote.isEmpty()
        ? new NameServers(own, List.of(), search)
        : new NameServers(remote, own.stream().takeWhile(NameServers::isLoopback).toList(), search);
  }

  private static List<String> values(String file, String keywords) {
    return Pattern.compile("(?m)^\\h*(?:" + keywords + ")\\h+([^#;\\n]*)")
        .matcher(file)
        .results()
        .flatMap(line ->
            Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToStream(line.group(1)))
        .toList();
  }

  private static boolean isLoopback(String address) {
    return Cidr.LOOPBACK.contains(address) || address.equals("::1");
  }

  public List<String> all() {
    return Stream.concat(servers.stream(), local.stream()).toList();
  }

  /** Returns a server that containers reach without the agent. */
  public Optional<String> fallback() {
    return servers.stream().filter(each -> Cidr.isAddress(each) && !isLoopback(each)).findFirst();
  }
}
