package dev.ordinal.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.network.plan.NameServers;
import dev.ordinal.manager.dns.DnsListener;
import dev.ordinal.manager.dns.DnsResponder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class UpstreamTest {
  static DnsListener serve(String address, int port, Map<String, String> names) throws IOException {
    return DnsListener.start(
        new InetSocketAddress(InetAddress.ofLiteral(address), port),
        new DnsResponder((query, answer, _) -> {
          Name name = query.getQuestion().getName();
          String found = names.get(name.toString(true));
          if (found == null) {
            answer.getHeader().setRcode(Rcode.NXDOMAIN);
          } else {
            answer.addRecord(
                new ARecord(name, DClass.IN, 1, InetAddress.ofLiteral(found)), Section.ANSWER);
          }
          return answer;
        }));
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @CsvSource({
    "nas, 10.0.0.1",
    "files, files.b.test. 10.0.0.9",
    "files.b.test, 10.0.0.9",
    "site.test, 10.0.0.4",
    "printer, 10.0.0.5",
    "wiki.corp.local, 10.0.0.6",
    "wiki.vpn, 10.0.0.3",
    "machine.a.test, ''"
  })
  void theLocalServerDecidesSplitNamesButNeverLeadsToLoopback(String name, String records)
      throws IOException {
    try (DnsListener site =
            serve(
                "127.0.0.1",
                0,
                Map.of("nas", "10.0.0.1", "files.b.test", "10.0.0.2", "site.test", "10.0.0.4"));
        DnsListener _ =
            serve(
                "127.0.0.2",
                site.port(),
                Map.of(
                    "files.b.test",
                    "10.0.0.9",
                    "wiki.vpn",
                    "10.0.0.3",
                    "machine.a.test",
                    "127.0.1.1",
                    "site.test",
                    "127.0.1.1",
                    "nas",
                    "10.0.0.8",
                    "printer",
                    "10.0.0.5",
                    "wiki.corp.local",
                    "10.0.0.6"))) {
      NameServers servers =
          new NameServers(List.of("127.0.0.1"), List.of("127.0.0.2"), List.of("a.test", "b.test"));
      Message query =
          Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), Type.A, DClass.IN));
      Message answer =
          new Message(new Upstream(() -> servers, site.port()).ask(query).orElseThrow().toWire());
      assertThat(answer.getQuestion()).isEqualTo(query.getQuestion());
      assertThat(answer.getHeader().getID()).isEqualTo(query.getHeader().getID());
      assertThat(
              answer.getSection(Section.ANSWER).stream()
                  .map(Record::rdataToString)
                  .collect(Collectors.joining(" ")))
          .isEqualTo(records);
    }
  }
}
