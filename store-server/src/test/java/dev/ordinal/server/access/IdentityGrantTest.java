package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Grants whose prefix has the caller's name. */
class IdentityGrantTest {
  private static final Rule.Member ALL = new Rule.Member("r", IdentityRights.EVERYBODY);

  private static Rule.Grant write(String prefix) {
    return new Rule.Grant("r", Right.WRITE, Key.of(prefix));
  }

  private static Rights rights(Rule grant, String identity) {
    return new IdentityRights(List.of(grant, ALL)).of(identity);
  }

  private static boolean mayWrite(Rule grant, String identity, String key) {
    return rights(grant, identity).allow(RequiredRight.of(Right.WRITE, Key.of(key)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run/{identity}", "run/{identity}/", "run/{identity}/in"})
  void noTwoIdentitiesShareAKey(String prefix) {
    List<String> names =
        List.of("a", "a0", "a/", "a/in", "a%2Fin", "a%252Fin", "/", "..", "{identity}", "ä", "A");
    for (String one : names) {
      String own = "run/%s/in".formatted(one.replace("%", "%25").replace("/", "%2F"));
      assertThat(names.stream().filter(name -> mayWrite(write(prefix), name, own)))
          .containsExactly(one);
    }
  }

  @Test
  void aNameAtTheEndCoversItsKeyAndItsFolder() {
    assertThat(
            Stream.of("node/n", "node/n1", "node/n1\0", "node/n1.", "node/n1/gpu", "node/n10")
                .filter(key -> mayWrite(write("node/{identity}"), "n1", key)))
        .containsExactly("node/n1", "node/n1/gpu");
    assertThat(
            rights(write("node/{identity}"), "n1")
                .allow(new RequiredRight(Right.READ, KeyRange.under(Key.of("node/n1")))))
        .isFalse();
  }

  @Test
  void anAnonymousCallerGetsNothing() {
    assertThat(rights(write("run/{identity}"), IdentityRights.EVERYBODY).isEmpty()).isTrue();
  }

  @Test
  void onlyMembersGetIt() {
    IdentityRights rules =
        new IdentityRights(List.of(write("run/{identity}/"), new Rule.Member("r", "n1")));

    assertThat(rules.of("n1").allow(RequiredRight.of(Right.WRITE, Key.of("run/n1/a")))).isTrue();
    assertThat(rules.of("n2").isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run/{identity}/", "run/{{identity}/", "run/{{{identity}/{identity}{{"})
  void thePlainRowOfAGrantIsNeverFilledIn(String literal) {
    Key row = Key.of(Reserved.RULE_PREFIX + "grant/r/write/" + literal);
    Rule stored = Objects.requireNonNull(Rule.of(row));

    assertThat(stored.key()).isEqualTo(row);
    assertThat(mayWrite(stored, "n1", literal + "a")).isTrue();
    assertThat(mayWrite(stored, "n1", literal.replace("{identity}", "n1") + "a")).isFalse();
  }

  @Test
  void itIsStoredInARowThatIsNoPlainGrant() {
    Rule grant = write("run/{identity}/");

    assertThat(Rule.of(grant.key())).isEqualTo(grant);
    assertThat(grant.key().toString()).doesNotStartWith(Reserved.RULE_PREFIX + "grant/");
  }

  @Test
  void grantingItNeedsAllThatItCanStandFor() {
    Rule admin = new Rule.Grant("r", Right.ADMIN, Key.of("home/{identity}"));

    assertThat(
            Stream.of(
                    "home/ann/",
                    "home/ann/{identity}/",
                    "home/ann",
                    "home/{identity}/",
                    "home/{identity}/a/")
                .filter(prefix -> mayGrant(rights(admin, "ann"), prefix)))
        .containsExactly("home/ann/", "home/ann/{identity}/");
    assertThat(mayGrant(rights(admin, "{identity}"), "home/{identity}/")).isFalse();
  }

  private static boolean mayGrant(Rights rights, String prefix) {
    RuleChange change = new RuleChange(Map.of(), Map.of(write(prefix), ""), Set.of());
    Transaction writes = Transaction.blind(change.requestedWrites());
    return rights.lacking(TransactionNeeds.of(writes).needs()) == null;
  }

  @Test
  void aRevocationSeesWhatTheNameStillGrants() {
    Rule own = write("run/{identity}/");
    Rule n1 = new Rule.Member("r", "n1");

    assertThat(remaining(write("run/n1/a/"), own, n1))
        .singleElement()
        .asString()
        .contains("n1 may");
    assertThat(remaining(write("run/n10/"), own, n1)).isEmpty();
    assertThat(remaining(write("run/n1/"), own, ALL)).isEmpty();
    assertThat(remaining(own, write("run/"))).hasSize(1);
    assertThat(remaining(own, write("run/{identity}"))).hasSize(1);
    assertThat(remaining(write("run/{identity}"), own, n1)).isEmpty();
    assertThat(remaining(own, write("run/{"), n1)).isEmpty();
  }

  private static List<String> remaining(Rule removed, Rule... others) {
    Map<Rule, String> rows =
        Stream.concat(Stream.of(removed), Stream.of(others))
            .collect(Collectors.toMap(rule -> rule, _ -> ""));
    return RemainingRights.after(new RuleChange(rows, Map.of(), Set.of(removed)), 9);
  }
}
