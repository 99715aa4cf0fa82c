package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.server.testing.TokenMint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ordinal access} says what a change did. */
class AccessVerbIT {
  private static final String ISSUER = "https://issuer.test";

  @TempDir private static Path folder;
  private static EmbeddedStore store;

  /** Standard output and standard error of the last command. */
  private StringWriter said = new StringWriter();

  @BeforeAll
  static void start() {
    store = EmbeddedStore.start(folder.resolve("store"), 1);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @Test
  void aChangeThatChangesNothingSaysSo() {
    assertThat(output("access grant same --write a/")).startsWith("in force from order ID");
    assertThat(output("access grant same --write a/").lines())
        .containsExactly("nothing changed", "already a rule: role same has write on a/*");
    assertThat(output("access revoke same --from nobody --json --ignore-missing"))
        .containsPattern("\"value\":[1-9]")
        .contains("\"unchanged\":true", "\"notFound\":[\"nobody has role same\"]");
    assertThat(output("access revoke same --write a/ --write typo/ --ignore-missing"))
        .startsWith("in force")
        .contains("no such rule: role same has write on typo/*");
    assertThat(output("access off")).startsWith("nothing changed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "builders --write task",
        "builders --write task --force",
        "builders --subscribe task/",
        "builder --write task/",
        "builder --from builder-1",
        "builders --from builder1",
        "builders --write task/ --from builder1"
      })
  void aMistypedRevocationFailsAndChangesNothing(String arguments) {
    output("access grant builders --write task/ --to builder-1");
    String before = output("access list");

    assertThat(run("access revoke " + arguments)).isEqualTo(ExitCode.REFUSED.code());
    assertThat(said.toString()).containsPattern("no such rule: .*similar: .*role builders");
    assertThat(output("access list")).isEqualTo(before);
  }

  @Test
  void aRevocationCanBeRepeatedAfterThePastIsGone() {
    output("access grant runners --write run/ --write run --to runner-1,runner-2");
    String revoke = "access revoke runners --write run --from runner-1";
    assertThat(output(revoke)).startsWith("in force");
    output("journal floor --set last");
    store.stopReplica(1);
    store.startReplica(1);
    store.awaitLeader();

    assertThat(output(revoke)).startsWith("nothing changed");
  }

  @Test
  void aRevocationThatLeavesTheRightFailsUnlessItIsForced() {
    assertThat(run("access grant wide --write app/ --read app/secret/")).isZero();
    assertThat(run("access revoke wide --read app/secret/")).isNotZero();
    assertThat(said.toString()).contains("may still read app/secret/*, because it may write app/*");
    assertThat(output("access list")).contains("app/secret/*");

    assertThat(output("access revoke wide --read app/secret/ --force")).startsWith("in force");
    assertThat(output("access list")).doesNotContain("app/secret/*");
  }

  @Test
  void aPrefixThatWasCopiedFromTheListWithItsStarIsExplained() {
    assertThat(run("access revoke starred --write app/*")).isOne();
    assertThat(said.toString()).contains("'*' is no wildcard", "type 'app/'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vision --write ecs/submitted/",
        "other --write ecs/submitted/default/mine/ --to ann",
        "feeders --to ann",
        "feeders --to *",
        "vision --to feed",
        "feeders --team default/speech"
      })
  void noGrantLetsATeamWriteSubmittedRows(String grant) {
    output("access grant vision --team default/vision --to ann");
    output("access grant feeders --write ecs/submitted/ --to feed");
    String before = output("access list");

    assertThat(run("access grant " + grant)).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("team", "any definition in any share");
    assertThat(output("access list")).isEqualTo(before);
    output("access revoke vision --team default/vision --from ann --force");
    output("access revoke feeders --write ecs/submitted/ --from feed --force");
  }

  @Test
  void rightsOnClustersAreGrantsOnPrefixes() {
    output("access grant shop --read-cluster shop --agent dev-* --use-secret /shop/*");
    assertThat(output("access list"))
        .containsPattern("read +ecs/rights/cluster/shop/")
        .contains("ecs/rights/agent/dev-*", "ecs/rights/secret/shop/*");
    assertThat(output("access revoke shop --agent dev-*")).startsWith("in force");
    assertThat(run("access grant shop --exec a,b")).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("--exec takes a name");
  }

  @Test
  void anIdentityWithACommaIsQuoted() {
    assertThat(run("access grant people --to \"CN=ann,O=shop\",bob")).isZero();
    assertThat(output("access list --json")).contains("\"CN=ann,O=shop\"", "\"bob\"");
  }

  @Test
  void aKeySetReplacesTheKeysOfItsIssuer() throws IOException {
    String kept = jwk("kept");
    assertThat(replaceKeys(jwk("old"), kept)).startsWith("in force").doesNotContain("no such rule");
    assertThat(replaceKeys(kept, jwk("new"))).startsWith("in force");
    assertThat(output("access list")).contains("kept", "new", ISSUER).doesNotContain("old");
    assertThat(run("access key kep --remove --issuer " + ISSUER)).isOne();
    assertThat(run("access key --remove --issuer " + ISSUER + "/")).isOne();
    assertThat(output("access key --remove --issuer " + ISSUER)).startsWith("in force");
    assertThat(output("access key --remove --issuer " + ISSUER)).startsWith("nothing changed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "k",
        "--remove",
        "k f --jwks f",
        "k f --audience a",
        "--jwks f --replace",
        "k --remove --jwks f"
      })
  void argumentsOfAKeyThatDoNotFitAreRefused(String arguments) {
    assertThat(run("access key " + arguments)).isEqualTo(ExitCode.USAGE.code());
  }

  @Test
  void deletingAllKeysLeavesTheRules() {
    assertThat(run("access grant stays --read b/")).isZero();
    assertThat(run("delete --all")).isZero();
    assertThat(run("delete --prefix ordinal.access/")).isNotZero();
    assertThat(output("access list")).contains("stays");
  }

  private static String jwk(String id) {
    String jwk = new TokenMint(id).rule().getTokenKey().getJwk();
    return "{\"kid\":\"%s\",%s".formatted(id, jwk.substring(1));
  }

  private String replaceKeys(String... keys) throws IOException {
    Path set = folder.resolve("set.json");
    Files.writeString(set, "{\"keys\":[%s]}".formatted(String.join(",", keys)));
    assertThat(run("access key --replace --issuer " + ISSUER + " --jwks", set.toString())).isZero();
    return said.toString();
  }

  private String output(String line) {
    assertThat(run(line)).as(() -> said.toString()).isZero();
    return said.toString();
  }

  private int run(String line, String... more) {
    said = new StringWriter();
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of(more));
    words.addAll(List.of("--addresses", store.addresses().getFirst()));
    PrintWriter writer = new PrintWriter(said, true);
    return OrdinalMain.commandLine()
        .setOut(writer)
        .setErr(writer)
        .execute(words.toArray(String[]::new));
  }
}
