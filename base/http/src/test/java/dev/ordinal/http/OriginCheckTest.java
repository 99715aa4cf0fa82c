package dev.ordinal.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An empty cell is a missing header. A blank separates repeated headers. */
class OriginCheckTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Host                 | browsers | programs
          localhost              | true     | true
          LocalHost:9            | true     | true
          127.0.0.1:7500         | true     | true
          [::1]:7500             | true     | true
          own.example:443        | true     | true
          a.pods.example         | true     | false
          a.b.pods.example       | false    | false
          pods.example           | false    | false
          .pods.example          | false    | false
          192.0.2.1              | false    | true
          [2001:db8::1]:1        | false    | true
                                 | false    | true
          localhost localhost    | false    | true
          evil.example localhost | false    | false
          evil.example           | false    | false
          localhost.evil.example | false    | false
          127.0.0.1.evil.example | false    | false
          localhost:port         | false    | false
          [::1                   | false    | false
          ''                     | false    | false
          """)
  void aServerAcceptsOnlyItsOwnHosts(@Nullable String host, boolean browsers, boolean programs) {
    HttpHeaders headers = header("Host", host);
    OriginCheck pages = OriginCheck.forBrowsers(Set.of("Own.example", "*.pods.example"));
    assertThat(pages.acceptsHost(headers)).isEqualTo(browsers);
    assertThat(OriginCheck.forPrograms("Own.example").acceptsHost(headers)).isEqualTo(programs);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # Origin            | Sec-Fetch-Site | page  | socket | cross-origin
                              |                | false | false  | false
                              | none           | false | false  | false
                              | same-origin    | false | false  | false
                              | same-site      | false | false  | true
                              | cross-site     | false | false  | true
          http://localhost:1  |                | true  | true   | false
          https://localhost:1 | same-origin    | true  | true   | false
          http://localhost:1  | cross-site     | true  | true   | true
          http://localhost:12 |                | true  | true   | true
          http://evil.example | same-origin    | true  | true   | true
          null                |                | true  | true   | true
          ''                  |                | true  | false  | true
          """)
  void theHeadersRevealAWebPage(
      @Nullable String origin, @Nullable String site, boolean page, boolean socket, boolean cross) {
    HttpHeaders headers =
        header("Host", "localhost:1")
            .add(header("Origin", origin))
            .add(header("Sec-Fetch-Site", site));
    assertThat(OriginCheck.isFromPage(headers)).isEqualTo(page);
    assertThat(OriginCheck.isSocketFromPage(headers)).isEqualTo(socket);
    assertThat(OriginCheck.isCrossOrigin(headers)).isEqualTo(cross);
  }

  private static HttpHeaders header(String name, @Nullable String values) {
    HttpHeaders headers = new DefaultHttpHeaders();
    return values == null ? headers : headers.add(name, Splitter.on(' ').split(values));
  }
}
