package dev.ordinal.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.network.plan.HostsText;
import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.agent.network.plan.NameServers;
import dev.ordinal.agent.network.plan.Overlay;
import dev.ordinal.manager.dns.DnsListener;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** What the tasks of the teams vision and speech find. The site has the name files. */
class TeamNamesTest {
  private static final ClusterNetwork NETWORK = ClusterNetwork.in(Cidr.of("10.200.0.0/14"));
  private static final String SITE = "10.0.0.9";
  private static final List<String> SCOPES =
      List.of("@vision", "@speech", "open@speech", "vision.local@speech");

  private final Map<String, String> site = Map.of("files", SITE, "files.vision.test", SITE);

  /** The service or alias at each address. */
  private final Map<String, String> owners = new HashMap<>(Map.of(SITE, "the site"));

  @AutoClose private final DnsListener server;
  private final Upstream upstream;
  private List<String> servers = List.of("127.0.0.1");
  private Directory directory = Directory.EMPTY;

  TeamNamesTest() throws IOException {
    server = UpstreamTest.serve("127.0.0.1", 0, site);
    upstream = new Upstream(() -> new NameServers(servers, List.of(), List.of()), server.port());
    put(new Listed.Settings("default", ClusterFeatures.NONE.with(NETWORK)));
    put(new Listed.Member("a", "10.0.0.2", NETWORK.subnet(8), true));
    SCOPES.forEach(id ->
        put(new Listed.Resolver(id, resolver(id), id.startsWith("vision") ? "vision" : null)));
  }

  private static String resolver(String scope) {
    return NETWORK.range().address(SCOPES.indexOf(scope) + 2);
  }

  private void put(Listed entry) {
    directory = directory.after(new Directory.Update(false, List.of(entry), List.of()));
  }

  private String address(int subnet, String owner) {
    String address = NETWORK.subnet(subnet).address(owners.size());
    owners.put(address, owner);
    return address;
  }

  /** The first name is that of the service. One with a slash is an alias. */
  private void add(String team, boolean isNew, String... names) {
    List<String> discovery = Stream.of(names).skip(1).filter(each -> !each.contains("/")).toList();
    put(
        new Listed.Names(
            names[0], discovery, new Listed.Claim(team, List.of(names), isNew ? List.of() : null)));
    put(
        new Listed.Endpoint(
            names[0],
            "a",
            new Target("t", address(8, names[0]), 80, null),
            true,
            discovery,
            List.of()));
    Stream.of(names)
        .filter(each -> each.contains("/"))
        .forEach(id -> put(new Listed.Alias(id, address(1, id))));
  }

  private String ask(String scope, String name) throws IOException {
    NameIndex index = new NameIndex(directory, Overlay.of(directory, "a", Set.of()).orElseThrow());
    Message query =
        Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), Type.A, DClass.IN));
    List<String> found =
        new ClusterZone(resolver(scope), () -> index, upstream)
                .answer(query, new Message(), InetAddress::getLoopbackAddress)
                .getSection(Section.ANSWER)
                .stream()
                .map(Record::rdataToString)
                .toList();
    Optional.ofNullable(HostsText.aliases(directory).get(resolver(scope)))
        .map(hosts -> hosts.get(name))
        .ifPresent(listed -> assertThat(found).as("the hosts file").containsExactly(listed));
    return found.stream().map(owners::get).collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aShortNameMeansTheNamespaceAndThenTheTeam(boolean isNew) throws IOException {
    add("vision", isNew, "db", "vision.local/db");
    add("speech", true, "speech-db", "speech.local/db");
    assertThat(ask("@speech", "db")).isEqualTo("speech.local/db");
    assertThat(ask("open@speech", "db")).isEqualTo("speech.local/db");
    assertThat(ask("open@speech", "speech-db")).isEqualTo("speech-db");
    assertThat(ask("vision.local@speech", "db")).isEqualTo("vision.local/db");
    assertThat(ask("@vision", "db")).isEqualTo("db");
    assertThat(ask("", "db")).isEqualTo("db");
  }

  @Test
  void anAliasThatTheTeamHasTwiceLeadsNowhere() throws IOException {
    add("vision", false, "db");
    add("speech", true, "one", "live/db");
    add("speech", true, "two", "staging/db");
    assertThat(ask("@speech", "db")).isEmpty();
  }

  @Test
  void noNewNameOfAnotherTeamChangesAWorkingOne() throws IOException {
    add("speech", true, "cache");
    add("vision", true, "files", "open/files", "open/cache", "open/api", "files.vision.test");
    for (String scope : List.of("", "@speech", "open@speech")) {
      assertThat(ask(scope, "files")).isEqualTo("the site");
      assertThat(ask(scope, "files.vision.test")).isEqualTo("the site");
      assertThat(ask(scope, "cache")).isEqualTo("cache");
    }
    assertThat(ask("open@speech", "api")).isEqualTo("open/api");
    assertThat(ask("@vision", "files")).isEqualTo("files");
    servers = List.of("failed");
    assertThat(ask("@speech", "files")).as("while the site fails").isEmpty();
  }

  @Test
  void aStoredServiceKeepsItsRank() throws IOException {
    add("vision", false, "files", "open/files");
    assertThat(ask("@speech", "files")).isEqualTo("files");
    assertThat(ask("open@speech", "files")).isEqualTo("open/files");
  }

  @Test
  void aTeamsServiceOfCloudMapComesBeforeAnothersBareName() throws IOException {
    add("default", false, "db", "db.shop.local");
    add("speech", true, "speech-db", "db.speech-shop.local");
    assertThat(ask("@speech", "db")).isEqualTo("speech-db");
    assertThat(ask("", "db")).isEqualTo("db");
    add("speech", true, "speech-test", "db.speech-test.local");
    assertThat(ask("@speech", "db")).isEmpty();
  }
}
