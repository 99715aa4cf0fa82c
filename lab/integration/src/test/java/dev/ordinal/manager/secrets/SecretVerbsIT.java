package dev.ordinal.manager.secrets;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets from the command line into a real store, and from there to a manager. */
class SecretVerbsIT {
  @TempDir private static Path shared;
  private static EmbeddedStore store;
  private static OrdinalClient client;

  @TempDir private Path folder;
  private Path key;

  @BeforeAll
  static void start() {
    store = EmbeddedStore.start(shared, 1);
    client = OrdinalClient.builder(store.addresses()).build();
  }

  @AfterAll
  static void stop() {
    client.close();
    store.close();
  }

  @BeforeEach
  void beginWithoutSecrets() {
    var _ =
        client
            .commit(Transaction.blind().deleteRange(KeyRange.prefix("ecs-secrets/")).build())
            .orThrow();
    key = folder.resolve("secret.key");
    assertThat(run("create-key", key.toString())).startsWith("0 wrote key");
  }

  /** The exit code and all output. */
  private static String run(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    if (!words[0].equals("create-key")) {
      all.addAll(List.of("--addresses", store.addresses().getFirst()));
    }
    StringWriter said = new StringWriter();
    int code =
        CommandLines.of(new SecretVerbs(), new PlainErrors())
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(all.toArray(String[]::new));
    return code + " " + said;
  }

  private String put(String name, String value) throws IOException {
    return put(name, value.getBytes(StandardCharsets.UTF_8));
  }

  private String put(String name, byte[] value) throws IOException {
    Path file = Files.write(folder.resolve("value"), value);
    return run("put", name, "--file", file.toString(), "--secret-key", key.toString());
  }

  private SecretReader reader() {
    return new SecretReader(client, Optional.of(key));
  }

  @Test
  void theStoreHoldsNeitherTheValueNorTheKey() throws IOException {
    assertThat(put("/prod/db", "hunter2 ü\n")).startsWith("0 stored secret prod/db");

    assertThat(reader().value("arn:aws:ssm:us-east-1:1:parameter/prod/db"))
        .isEqualTo("hunter2 ü\n");
    Row row = client.snapshot().scan(KeyRange.prefix("ecs-secrets/")).collect(onlyElement());
    assertThat(row.key().text()).isEqualTo("ecs-secrets/prod/db");
    for (Row stored : client.snapshot().scan(KeyRange.prefix("ecs")).toList()) {
      assertThat(new String(stored.value().toBytes(), StandardCharsets.ISO_8859_1))
          .doesNotContain("hunter2", Files.readString(key).strip());
    }
    assertThat(run("list")).contains("prod/db").doesNotContain("hunter2");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
        .isEqualTo("rw-------");
  }

  @Test
  void aSecretUnderAnArnServesThatArnAlone() throws IOException {
    put("db", "for all");
    put("arn:aws:ssm:us-east-1:1:parameter/db", "for one");
    assertThat(reader().value("arn:aws:ssm:us-east-1:1:parameter/db")).isEqualTo("for one");
    assertThat(reader().value("arn:aws:ssm:us-east-1:2:parameter/db")).isEqualTo("for all");
  }

  @Test
  void anArnSelectsAMemberOfAJsonObject() throws IOException {
    String arn = "arn:aws:secretsmanager:us-east-1:1:secret:";
    put("db", "{\"password\": \"hunter2\", \"port\": 5432}");
    put("plain", "hunter2");
    assertThat(reader().value(arn + "db-AbC123:password::")).isEqualTo("hunter2");
    assertThat(reader().value(arn + "db:port::")).isEqualTo("5432");
    assertThatThrownBy(() -> reader().value(arn + "db:user::")).hasMessageContaining("'user'");
    assertThatThrownBy(() -> reader().value(arn + "plain:user::"))
        .hasMessageContaining("is not JSON")
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }

  @Test
  void anEnvironmentFileFromWindowsGivesTheSameVariables() throws IOException {
    put("bucket/app.env", "\uFEFFA=ü\r\nB=2\r\n".getBytes(StandardCharsets.UTF_16LE));
    assertThat(reader().variables("arn:aws:s3:::bucket/app.env"))
        .isEqualTo(Map.of("A", "ü", "B", "2"));
  }

  @Test
  void aCiphertextWithAnyChangedByteOrUnderAnotherNameIsRefused() throws IOException {
    Keyring keys = Keyring.read(key);
    byte[] good = keys.encrypt("db", "hunter2");
    assertThat(keys.encrypt("db", "hunter2")).isNotEqualTo(good);
    assertThatThrownBy(() -> keys.decrypt("other", good)).hasMessageContaining("damaged");
    for (int i = 0; i < good.length; i++) {
      byte[] changed = good.clone();
      changed[i] ^= 1;
      byte[] shortened = Arrays.copyOf(good, i);
      assertThatThrownBy(() -> keys.decrypt("db", changed)).hasMessageContaining("'db'");
      assertThatThrownBy(() -> keys.decrypt("db", shortened)).hasMessageContaining("'db'");
    }
  }

  @Test
  void aKeyIsRotatedWithoutAMomentInWhichSecretsAreUnreadable() throws IOException {
    put("db", "hunter2");
    String old = Files.readString(key);
    Path next = folder.resolve("next.key");
    run("create-key", next.toString());

    Files.writeString(key, Files.readString(next) + old);
    assertThat(reader().value("db")).isEqualTo("hunter2");
    assertThat(run("rekey", "--secret-key", key.toString())).startsWith("0 encrypted db anew");

    assertThat(new SecretReader(client, Optional.of(next)).value("db")).isEqualTo("hunter2");
    Files.writeString(key, old);
    assertThatThrownBy(() -> reader().value("db")).hasMessageContaining("add that key");
    assertThat(put("other", "x")).startsWith("1 ").contains("not in this key file");
  }

  @Test
  void aDamagedSecretFailsTheRotationAndDoesNotHoldUpTheOthers() throws IOException {
    put("db", "hunter2");
    var _ =
        client
            .commit(Transaction.blind().put(SecretStore.key("broken"), Value.of("x")).build())
            .orThrow();
    Path next = folder.resolve("next.key");
    run("create-key", next.toString());
    Files.writeString(key, Files.readString(next) + Files.readString(key));

    assertThat(run("rekey", "--secret-key", key.toString()))
        .startsWith("1 ")
        .contains("'broken'", "keep the old key")
        .doesNotContain("all secrets");
    assertThat(new SecretReader(client, Optional.of(next)).value("db")).isEqualTo("hunter2");
  }

  @Test
  void mistakesAreNamedWithoutTheValue() throws IOException {
    assertThat(run("put", "db", "hunter2")).startsWith("2 ").doesNotContain("hunter2");
    assertThat(put("db", "")).startsWith("2 ").contains("empty");
    assertThat(put("db", "abc\0d")).startsWith("1 ").contains("not text");
    assertThat(put("db", "x".repeat(65_536))).startsWith("0 ");
    assertThat(put("db", "x".repeat(65_537))).startsWith("1 ").contains("65536");
    assertThat(put("db", "x".repeat(1 << 20))).startsWith("1 ").contains("65536");
    assertThat(run("create-key", key.toString())).startsWith("1 ").contains("exists");
    assertThat(run("delete", "db")).startsWith("0 ");
    assertThat(run("delete", "db")).startsWith("1 ").contains("no secret 'db'");
    Files.writeString(key, "hunter2");
    assertThat(put("db", "x")).startsWith("1 ").contains("line 1").doesNotContain("hunter2");
  }
}
