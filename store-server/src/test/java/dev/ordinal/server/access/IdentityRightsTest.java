package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Reserved;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Who may do what by which rules. */
class IdentityRightsTest {
  /**
   * Letters of keys. Prefixes and ranges are made of the middle ones, so gaps have keys in them.
   */
  private static final String LETTERS = "\0abc\u007f";

  private static final List<Right> RIGHTS = List.of(Right.values());

  private final List<Key> universe = new ArrayList<>();

  IdentityRightsTest() {
    fill("", 4);
  }

  private void fill(String key, int left) {
    universe.add(Key.of(key));
    for (char letter : left == 0 ? new char[0] : LETTERS.toCharArray()) {
      fill(key + letter, left - 1);
    }
  }

  @Test
  void aRangeIsAllowedIfEveryKeyInItIs() {
    for (long seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      List<Rule.Grant> grants = new ArrayList<>();
      for (int i = random.nextInt(6); i >= 0; i--) {
        Right right = RIGHTS.get(random.nextInt(RIGHTS.size()));
        grants.add(new Rule.Grant("r", right, key(random)));
      }
      Right wanted = RIGHTS.get(random.nextInt(RIGHTS.size()));
      KeyRange range = range(random);
      boolean all =
          universe.stream()
              .filter(range::contains)
              .allMatch(key -> grants.stream().anyMatch(grant -> allows(grant, wanted, key)));

      assertThat(new Rights(grants).allow(new RequiredRight(wanted, range)))
          .as("seed %d: %s in %s by %s", seed, wanted, range, grants)
          .isEqualTo(all);
    }
  }

  /** The same in other words than those of the product. */
  private static boolean allows(Rule.Grant grant, Right wanted, Key key) {
    boolean right =
        switch (wanted) {
          case READ -> grant.right() != Right.SUBSCRIBE;
          case ALLOCATE -> grant.right() != Right.SUBSCRIBE && grant.right() != Right.READ;
          case WRITE -> grant.right() == Right.WRITE || grant.right() == Right.ADMIN;
          case SUBSCRIBE -> grant.right() == Right.SUBSCRIBE || grant.right() == Right.ADMIN;
          case ADMIN -> grant.right() == Right.ADMIN;
        };
    return right && text(key).startsWith(text(grant.prefix()));
  }

  private static String text(Key key) {
    return new String(key.bytes(), StandardCharsets.UTF_8);
  }

  /** Never empty: what is in no key needs no right. */
  private static KeyRange range(Random random) {
    Key one = key(random);
    @Nullable Key other = random.nextInt(4) == 0 ? null : key(random);
    if (other == null) {
      return new KeyRange(one, null);
    }
    int order = one.compareTo(other);
    return order == 0
        ? new KeyRange(one, one.successor())
        : order < 0 ? new KeyRange(one, other) : new KeyRange(other, one);
  }

  private static Key key(Random random) {
    StringBuilder key = new StringBuilder();
    for (int i = random.nextInt(3); i > 0; i--) {
      key.append(LETTERS.charAt(1 + random.nextInt(3)));
    }
    return Key.of(key.toString());
  }

  @Test
  void anIdentityHasTheRightsOfItsRolesAndThoseOfEverybody() {
    IdentityRights rules =
        new IdentityRights(
            List.of(
                new Rule.Grant("ops", Right.WRITE, Key.of("node/")),
                new Rule.Grant("all", Right.READ, Key.of("public/")),
                new Rule.Member("ops", "ann"),
                new Rule.Member("all", IdentityRights.EVERYBODY)));

    assertThat(rules.areEnforced()).isFalse();
    assertThat(rules.haveAdministrator()).isFalse();
    assertThat(rules.of("ann").allow(RequiredRight.of(Right.WRITE, Key.of("node/1")))).isTrue();
    assertThat(rules.of("ann").allow(RequiredRight.of(Right.READ, Key.of("public/1")))).isTrue();
    assertThat(rules.of("bob").allow(RequiredRight.of(Right.READ, Key.of("node/1")))).isFalse();
    assertThat(rules.of("bob").allow(RequiredRight.of(Right.READ, Key.of("public/1")))).isTrue();
  }

  @Test
  void aRuleIsTheNameOfItsRow() {
    for (Rule rule :
        List.of(
            new Rule.Enforced(),
            new Rule.Signer("2026-11"),
            new Rule.Signer("Qm9y+aXM/dGVzdA=#1"),
            new Rule.Signer("Qm9y+aXM/dGVzdA=#1", "https://issuer.test/a"),
            new Rule.Member("ops", "Zoë/eu, team 1"),
            new Rule.Grant("ops", Right.READ, Key.EMPTY),
            new Rule.Grant("ops", Right.ADMIN, Key.wrap(new byte[] {'/', -1, 0, '/'})))) {
      assertThat(Rule.of(rule.key())).isEqualTo(rule);
    }
  }

  @Test
  void whatIsNoRuleGivesNoRight() {
    String rules = Reserved.RULE_PREFIX;
    for (String other :
        List.of("", "enforced/", "grant", "grant/ops", "grant/ops/own/a", "member/ops", "x/y/z")) {
      assertThat(Rule.of(Key.of(rules + other))).as(other).isNull();
    }
    assertThat(Rule.of(Key.of("enforced"))).isNull();
  }
}
