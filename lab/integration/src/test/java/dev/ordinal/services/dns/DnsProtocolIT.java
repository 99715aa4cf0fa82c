package dev.ordinal.services.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.dns.DnsResponder;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** What strict resolvers rely on. The service {@code site} has 2 targets, {@code big} 1,000. */
class DnsProtocolIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir private static Path folder;
  private static TestManager manager;
  private static ClusterStore store;
  private static DnsResponder responder;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'f', 'containerDefinitions': [{'name': 'c', 'image': 'i', 'memory': 8}]}");
    store = ClusterStore.connect(manager.storeAddresses(), "test");
    Map.of("site", 2, "big", 1_000)
        .forEach((service, targets) -> {
          ecs.call(
              "CreateService",
              "{'serviceName': '%s', 'taskDefinition': 'f', 'desiredCount': 0}".formatted(service));
          for (List<Integer> some :
              Lists.partition(IntStream.range(0, targets).boxed().toList(), 100)) {
            store.update(draft -> some.forEach(i -> draft.put("default", service, target(i))));
          }
        });
    Catalog seen = store.current();
    responder = DnsServer.responder("test", () -> seen);
  }

  private static Target target(int i) {
    return new Target("%036d".formatted(i), "10.0.%d.%d".formatted(i / 256, i % 256), 80, null);
  }

  @AfterAll
  static void stop() {
    store.close();
    manager.close();
  }

  private static Message query(String name, int type, OPTRecord... options) {
    Message query =
        Message.newQuery(Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
    Stream.of(options).forEach(each -> query.addRecord(each, Section.ADDITIONAL));
    return query;
  }

  private static Optional<byte[]> overUdp(byte[] query) {
    return responder.answer(query, DnsResponder.Transport.UDP, () -> LOOPBACK);
  }

  private static Message ask(Message query) throws IOException {
    return new Message(overUdp(query.toWire()).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "site.default.test., A, 2",
    "_http._tcp.SITE.Default.test., SRV, 2",
    "000000000000000000000000000000000001.site.default.test., A, 1",
    "ns.test., A, 1"
  })
  void everyAncestorOfANameExists(String text, String type, int records) throws IOException {
    assertThat(ask(query(text, Type.value(type))).getSection(Section.ANSWER)).hasSize(records);
    for (Name name = new Name(Name.fromString(text), 1);
        name.labels() > 1;
        name = new Name(name, 1)) {
      Message answer = ask(query(name.toString(), Type.TXT));
      assertThat(answer.getRcode()).as("%s", name).isEqualTo(Rcode.NOERROR);
      assertThat(answer.getSection(Section.AUTHORITY))
          .extracting(Record::getType)
          .containsExactly(Type.SOA);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "other.test.",
        "other.default.test.",
        "tcp.site.default.test.",
        "a._tcp.site.default.test."
      })
  void nothingLiesBelowANameThatDoesNotExist(String name) throws IOException {
    for (String prefix : List.of("", "_http.", "_http._tcp.", "site.")) {
      Message answer = ask(query(prefix + name, Type.A));
      assertThat(answer.getRcode()).as(prefix + name).isEqualTo(Rcode.NXDOMAIN);
      assertThat(answer.getSection(Section.AUTHORITY))
          .extracting(Record::getType)
          .containsExactly(Type.SOA);
    }
  }

  @Test
  void theDomainHasItsSoaAndItsServer() throws IOException {
    assertThat(ask(query("test.", Type.SOA)).getSection(Section.ANSWER).getFirst().rdataToString())
        .startsWith("ns.test. hostmaster.test. ");
    Message servers = ask(query("test.", Type.NS));
    assertThat(servers.getSection(Section.ANSWER))
        .extracting(Record::rdataToString)
        .containsExactly("ns.test.");
    assertThat(servers.getSection(Section.ADDITIONAL))
        .extracting(Record::rdataToString)
        .containsExactly("127.0.0.1");
  }

  @Test
  void ednsIsAnsweredInKindAndAnUnknownVersionIsNamed() throws IOException {
    assertThat(ask(query("test.", Type.SOA)).getOPT()).isNull();
    assertThat(ask(query("test.", Type.SOA, new OPTRecord(1232, 0, 0, 0xFFFF))).getOPT().getFlags())
        .isEqualTo(ExtendedFlags.DO);
    Message newer = ask(query("test.", Type.SOA, new OPTRecord(1232, 0, 1)));
    assertThat(newer.getRcode()).isEqualTo(Rcode.BADVERS);
    assertThat(newer.getOPT().getVersion()).isZero();
    assertThat(newer.getSection(Section.ANSWER)).isEmpty();
    OPTRecord options = new OPTRecord(1232, 0, 0);
    assertThat(ask(query("test.", Type.SOA, options, options)).getRcode()).isEqualTo(Rcode.FORMERR);
  }

  @Test
  void transfersAndOtherClassesAreRefused() throws IOException {
    assertThat(ask(query("test.", Type.AXFR)).getRcode()).isEqualTo(Rcode.REFUSED);
    Record chaos = Record.newRecord(Name.fromString("site.default.test."), Type.A, DClass.CH);
    assertThat(ask(Message.newQuery(chaos)).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({"0, 512", "1232, 1232", "65535, 8192"})
  void aLargeAnswerIsTruncatedAndKeepsItsOptRecord(int asked, int most) throws IOException {
    Message answer = ask(query("big.default.test.", Type.SRV, new OPTRecord(asked, 0, 0)));
    assertThat(answer.numBytes()).isLessThanOrEqualTo(most);
    assertThat(answer.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(answer.getOPT()).isNotNull();
  }

  @Test
  void aClientThatRetriesOverTcpGetsAsManyTargetsAsFit() throws IOException {
    try (DnsServer server =
        DnsServer.start(new InetSocketAddress(LOOPBACK, 0), "test", store::latest)) {
      SimpleResolver resolver = new SimpleResolver(new InetSocketAddress(LOOPBACK, server.port()));
      resolver.setTimeout(Duration.ofMinutes(1));
      assertThat(resolver.send(query("big.default.test.", Type.A)).getSection(Section.ANSWER))
          .hasSize(1_000);
      Message answer = resolver.send(query("big.default.test.", Type.SRV));
      assertThat(answer.getHeader().getFlag(Flags.TC)).isFalse();
      assertThat(answer.getSection(Section.ANSWER)).hasSizeBetween(700, 999);
    }
  }

  /** {@code -Dordinal.dns.queries=N} tries more. */
  @Test
  void aDamagedQueryGetsAValidAnswerOrNone() throws IOException {
    byte[] valid =
        query("_a._tcp.site.default.test.", Type.SRV, new OPTRecord(1232, 0, 0)).toWire();
    Random random = new Random(1);
    Set<Integer> codes = new HashSet<>();
    for (int i = 0; i < Integer.getInteger("ordinal.dns.queries", 5_000); i++) {
      byte[] query = Arrays.copyOf(valid, i % 4 == 0 ? 1 + random.nextInt(80) : valid.length);
      random.ints(1 + i % 3, 0, query.length).forEach(at -> query[at] = (byte) random.nextInt());
      Optional<byte[]> bytes = overUdp(query);
      boolean isQuery = query.length >= 12 && query[2] >= 0;
      assertThat(bytes.isPresent()).as(HexFormat.of().formatHex(query)).isEqualTo(isQuery);
      if (isQuery) {
        assertThat(bytes.get()).startsWith(query[0], query[1]);
        codes.add(new Message(bytes.get()).getRcode());
      }
    }
    assertThat(codes)
        .containsExactlyInAnyOrder(
            Rcode.NOERROR,
            Rcode.FORMERR,
            Rcode.NXDOMAIN,
            Rcode.NOTIMP,
            Rcode.REFUSED,
            Rcode.BADVERS);
  }
}
