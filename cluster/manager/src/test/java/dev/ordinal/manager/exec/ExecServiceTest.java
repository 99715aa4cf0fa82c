package dev.ordinal.manager.exec;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.protocol.ExecRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecServiceTest {
  private static Caller caller(String key, String address, String host) {
    return new Caller(
        Optional.ofNullable(key),
        new InetSocketAddress(InetAddress.ofLiteral(address), 1),
        host,
        () -> "reader".equals(key) ? new Rights(key, List.of("ecs/"), List.of()) : Rights.ALL);
  }

  @ParameterizedTest
  @CsvSource({
    ", 127.0.0.1, 127.0.0.1:7500",
    ", 127.0.0.1, localhost",
    ", ::1, [::1]:7500",
    "writer, 192.0.2.1, ecs.example.com"
  })
  void aLocalCallerOrAKeyThatMayWriteIsAdmitted(String key, String address, String host) {
    assertThatCode(() -> ExecService.admit(caller(key, address, host), "shop"))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    ", 192.0.2.1, 127.0.0.1:7500, own machine",
    ", 127.0.0.1, page.example.com:7500, own machine",
    ", 127.0.0.1, 127.0.0.1.example.com, own machine",
    ", 127.0.0.1, '', own machine",
    "reader, 127.0.0.1, 127.0.0.1:7500, may not run commands"
  })
  void othersAreRefused(String key, String address, String host, String reason) {
    assertThatThrownBy(() -> ExecService.admit(caller(key, address, host), "shop"))
        .hasMessageContaining(reason);
  }

  @Test
  void aCommandThatAnAuditLineCannotHoldIsRefused() {
    List<String> command = List.of("echo", "x".repeat(ExecRequest.COMMAND_CHARS_MAX));
    assertThatThrownBy(() -> new ExecRequest("default", "web", null, command, null))
        .hasMessageContaining("up to 16384 characters");
  }
}
