package dev.ordinal.client.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenFileTest {
  private static final String TOKEN = "eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJqb2ItMSJ9.c2ln-bmF0_dXJl";

  @TempDir private Path folder;

  @Test
  void aTokenIsReadAsEditorsAndShellsSaveIt() throws IOException {
    Path file = folder.resolve("token");
    for (String text : List.of(TOKEN, TOKEN + "\r\n", "\uFEFF" + TOKEN + "\n")) {
      for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
        Files.write(file, text.getBytes(charset));
        assertThat(new TokenFile(file).token()).isEqualTo(TOKEN);
      }
    }
  }

  @Test
  void aTokenIsNotSentInPlaintextToAnotherMachine() throws IOException {
    Path file = folder.resolve("token");
    Files.writeString(file, TOKEN);
    try (OrdinalClient client =
        OrdinalClient.builder(List.of("store.invalid:7001")).token(file).build()) {
      assertThat(client.commit(Transaction.blind().put(Key.of("k"), Value.of("v")).build()))
          .isInstanceOfSatisfying(
              Outcome.NotAccepted.class,
              refused -> assertThat(refused.reason()).contains("in plaintext", "use TLS"));
      assertThatThrownBy(() -> client.snapshot().get(Key.of("k")))
          .isInstanceOfSatisfying(
              OrdinalException.class,
              refused -> assertThat(refused.kind()).isEqualTo(OrdinalException.Kind.REFUSED));
    }
  }
}
