package dev.ordinal.agent.network.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.PathFault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the machine "a" plans. The service db has a task there, and one on "b". */
class OverlayTest {
  private static final ClusterNetwork NETWORK = ClusterNetwork.in(Cidr.of("10.200.0.0/14"));
  private static final String PLAIN = NETWORK.plainResolver();
  private static final String SHOP = "10.200.0.2";

  private Directory directory = Directory.EMPTY;

  @BeforeEach
  void fill() {
    put(
        new Listed.Settings("default", ClusterFeatures.NONE.with(NETWORK)),
        member("a", "10.0.0.2", 8),
        member("b", "10.0.0.3", 9),
        new Listed.Resolver("shop", SHOP, null),
        new Listed.Resolver("staging", "10.200.0.3", null),
        new Listed.Alias("shop/db", "10.200.1.0"),
        new Listed.Names("db", List.of("db.shop.local"), null),
        endpoint("db", "a", "10.200.8.2", true),
        endpoint("db", "b", "10.200.9.2", true));
  }

  private void put(Listed... entries) {
    directory = directory.after(new Directory.Update(false, List.of(entries), List.of()));
  }

  private static Listed member(String id, String address, int subnet) {
    return new Listed.Member(id, address, NETWORK.subnet(subnet), true);
  }

  private static Listed endpoint(String service, String instance, String address, boolean ready) {
    return new Listed.Endpoint(
        service,
        instance,
        new Target(instance, address, 5432, null),
        ready,
        List.of(service + ".shop.local"),
        List.of(new Listed.Route("shop/db", 80, 5432)));
  }

  private Overlay overlay(String... unreachable) {
    return Overlay.of(directory, "a", Set.of(unreachable)).orElseThrow();
  }

  private Links links() {
    return Links.wanted(overlay(), OptionalInt.of(1_420));
  }

  private Firewall firewall(String... unreachable) {
    return new Firewall(overlay(unreachable), List.of("docker0"), Optional.empty());
  }

  private Optional<List<String>> find(String resolver, String name) {
    return new NameIndex(directory, overlay())
        .find(resolver, name)
        .map(all -> all.stream().map(Target::address).toList());
  }

  @Test
  void aPeersNewAddressChangesOnlyItsForwardingEntry() {
    Links before = links();
    put(member("b", "10.0.0.7", 9));

    assertThat(before.ipCommands(links())).isEmpty();
    assertThat(before.bridgeCommands(links()))
        .containsExactly(
            "fdb delete 02:6f:0a:c8:09:00 dev ordinal-vx dst 10.0.0.3",
            "fdb replace 02:6f:0a:c8:09:00 dev ordinal-vx dst 10.0.0.7");
  }

  @Test
  void itsOwnNewAddressMakesANewTunnelWithAllEntries() {
    Links before = links();
    put(member("a", "10.0.0.7", 8));

    assertThat(String.join("\n", before.ipCommands(links())))
        .containsSubsequence(
            "link delete", "local 10.0.0.7", "mtu 1370 up", "neighbour replace", "10.200.9.0/24")
        .doesNotContain("route delete");
  }

  @Test
  void aRemovedPeerLosesItsRouteAndItsAccess() {
    Links before = links();
    directory =
        directory.after(new Directory.Update(false, List.of(), List.of(member("b", "", 9).key())));

    assertThat(before.ipCommands(links())).hasSize(2).allMatch(line -> line.contains(" delete "));
    assertThat(firewall().script()).doesNotContain("10.0.0.3");
  }

  @Test
  void anAliasLeadsToOneServiceAndNoTextBecomesARule() {
    put(
        endpoint("other", "b", "10.200.9.3", true),
        endpoint("db", "c", "1.1.1.1; flush ruleset", true),
        member("c", "1.1.1.1 }", 10));

    assertThat(firewall().script())
        .contains("mod 2 map", ": 10.200.8.2 . 5432", ": 10.200.9.2 . 5432")
        .doesNotContain("1.1.1.1");
  }

  @Test
  void anUnreachableTaskGetsRequestsOnlyIfNoOtherIsReady() {
    assertThat(firewall("b").script()).contains("{ 0 : 10.200.8.2 . 5432 }");
    put(endpoint("db", "a", "10.200.8.2", false));
    assertThat(firewall("b").script()).contains("{ 0 : 10.200.9.2 . 5432 }");
  }

  @Test
  void aNameDependsOnTheNamespaceThatAsks() {
    put(endpoint("db", "b", "10.200.9.2", false));

    assertThat(find(SHOP, "db")).hasValue(List.of("10.200.1.0"));
    assertThat(find("10.200.0.3", "db")).isEmpty();
    for (String name : List.of("db", "db.shop.local", "a.db.shop.local", "ip-10-200-8-2")) {
      assertThat(find(PLAIN, name)).hasValue(List.of("10.200.8.2"));
    }
    assertThat(find(PLAIN, "ip-10-0-0-2")).isEmpty();
    assertThat(new NameIndex(directory, overlay()).ofService("db", false).getFirst()).hasSize(2);
  }

  @Test
  void aBareNameLeavesOutATaskWhosePortHasAnotherNumberOnItsMachine() {
    Target mapped =
        new Target("b", "10.0.0.3", 32_768, null, new TreeMap<>(Map.of("5432", 32_768)));
    put(new Listed.Endpoint("db", "b", mapped, true, List.of(), List.of()));

    assertThat(find(PLAIN, "db")).hasValue(List.of("10.200.8.2"));
  }

  @Test
  void rulesAreAddedOnceAndFollowDockersChain() {
    List<String> present = new ArrayList<>(firewall().iptablesCommands(List.of()));
    present.replaceAll(rule -> rule.replaceFirst("^-I", "-A"));

    assertThat(present).noneMatch(rule -> rule.contains("DOCKER-USER"));
    assertThat(firewall().iptablesCommands(present)).isEmpty();
    present.add("-A FORWARD -j DOCKER-USER");
    assertThat(firewall().iptablesCommands(present))
        .isNotEmpty()
        .allMatch(rule -> rule.matches("(-I DOCKER-USER|-D FORWARD) .*"));
    assertThat(Firewall.iptablesRemoval(present)).hasSize(present.size() - 1);
  }

  @ParameterizedTest
  @CsvSource({"20.10.24+dfsg1, false", "27.5.1, false", "28.0.0, true", "29.1.2, true"})
  void dockersOwnFilterIsOffSince28(String version, boolean isOff) {
    assertThat(BridgeOptions.of(version, 1_450).containsValue("nat-unprotected")).isEqualTo(isOff);
  }

  @Test
  void aPathBreaksInTheThirdRoundAndEveryPeerGetsItsTurn() {
    IntStream.range(10, 200).forEach(each -> put(member("m" + each, "10.0.1." + each, each)));
    PathTally tally = new PathTally();
    Set<Overlay.Site> probed = new HashSet<>();
    for (int round = 1; round <= 12; round++) {
      tally.note("b", Optional.of(PathFault.SILENT));
      List<Overlay.Site> next = tally.next(overlay().peers());
      probed.addAll(next);
      assertThat(next).hasSizeLessThan(18).anyMatch(each -> each.instance().equals("b"));
      assertThat(tally.broken()).hasSize(round < 3 ? 0 : 1);
    }
    tally.note("b", Optional.empty());

    assertThat(probed).containsAll(overlay().peers());
    assertThat(tally.broken()).isEmpty();
  }
}
