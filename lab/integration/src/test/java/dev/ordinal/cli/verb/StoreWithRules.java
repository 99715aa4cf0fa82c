package dev.ordinal.cli.verb;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A store that enforces rules, with its administrator. Each identity has a role of its name. */
final class StoreWithRules implements AutoCloseable {
  private static final String TOKEN_PROPERTY = "ordinal.token.file";

  private final Path folder;
  private final TestCluster store;
  private final TokenMint mint = new TokenMint("key");
  private final OrdinalClient administrator;

  /** What a verb printed on both streams, and its exit code. */
  record Result(int code, String text) {}

  StoreWithRules(Path folder) {
    this.folder = folder;
    this.store = TestCluster.start(folder.resolve("store"), 1);
    store.awaitLeader();
    AccessChanges.add(store.channel(1), List.of(mint.rule()));
    AccessChanges.add(store.channel(1), AccessChanges.administeredBy("boss"));
    this.administrator = as("boss").build();
  }

  String address() {
    return store.addresses().getFirst();
  }

  OrdinalClient administrator() {
    return administrator;
  }

  /** Its timeouts are longer than any test: a call that waits for one fails the test. */
  ClientBuilder as(String identity) {
    return OrdinalClient.builder(store.addresses())
        .token(token(identity))
        .commitTimeout(Duration.ofHours(1))
        .readTimeout(Duration.ofHours(1));
  }

  private Path token(String identity) {
    Path file = folder.resolve(identity + ".jwt");
    try {
      return Files.exists(file)
          ? file
          : Files.writeString(file, mint.token(TokenMint.claims(identity, Duration.ofHours(1))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void grant(String identity, String prefix, AccessRule.Right... rights) {
    List<AccessRule> rules = new ArrayList<>(grants(identity, prefix, rights));
    rules.add(new AccessRule.Member(identity, identity));
    administrator.admin().access().change(rules, List.of());
  }

  void revoke(String identity, String prefix, AccessRule.Right... rights) {
    administrator.admin().access().change(List.of(), grants(identity, prefix, rights));
  }

  private static List<AccessRule> grants(String role, String prefix, AccessRule.Right... rights) {
    return Stream.of(rights)
        .<AccessRule>map(right -> new AccessRule.Grant(role, right, Key.of(prefix)))
        .toList();
  }

  /** Runs a verb; {@code words} are separated by spaces, except in the path of the folder. */
  Result run(String identity, String words) {
    return run(OrdinalMain.commandLine(), identity, words);
  }

  Result backUp(String identity, Path destination) {
    return run(BackupMain.commandLine(), identity, "save " + destination);
  }

  private String[] split(String words) {
    Pattern word = Pattern.compile("(?:" + Pattern.quote(folder.toString()) + "|[^ ])+");
    return word.matcher(words).results().map(MatchResult::group).toArray(String[]::new);
  }

  private Result run(CommandLine program, String identity, String words) {
    StringWriter text = new StringWriter();
    System.setProperty(TOKEN_PROPERTY, token(identity).toString());
    try {
      int code =
          program
              .setOut(new PrintWriter(text, true))
              .setErr(new PrintWriter(text, true))
              .execute(split(words + " --addresses=" + address()));
      return new Result(code, text.toString());
    } finally {
      System.clearProperty(TOKEN_PROPERTY);
    }
  }

  @Override
  public void close() {
    administrator.close();
    store.close();
  }
}
