package dev.ordinal.client.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreIdentityTest {
  private final List<String> warnings = new ArrayList<>();

  /** A client whose first seed has named the store A. */
  private StoreIdentity given(String... seeds) {
    StoreIdentity store = new StoreIdentity(List.of(seeds), warnings::add);
    assertThat(store.heard(seeds[0], "A")).isEmpty();
    return store;
  }

  @Test
  void onlyASeedIntroducesAStore() {
    StoreIdentity store = new StoreIdentity(List.of("seed"), warnings::add);
    assertThat(store.heard("seed", "")).isEmpty();
    assertThat(store.heard("member", "B")).isEmpty();
    assertThat(store.id()).isEmpty();
    store.heard("seed", "A");
    store.knows(List.of("seed", "member"));
    store.missed("seed");
    assertThat(store.heard("member", "B"))
        .contains("member leads to the store B", "store A, which it found at seed", "everywhere");
    store.missed("seed");
    assertThat(store.id()).isEqualTo("A");
    assertThat(store.explained("too late")).startsWith("too late; member leads to the store B");
    store.heard("member", "");
    assertThat(store.explained("too late")).isEqualTo("too late");
  }

  @Test
  void aSeedOfAnotherStoreDoesNotTakeOverInAnOutage() {
    StoreIdentity store = given("a", "b");
    for (int round = 0; round < 3; round++) {
      store.missed("a");
      assertThat(store.heard("b", "B")).isNotEmpty();
    }
    assertThat(store.id()).isEqualTo("A");
    assertThat(warnings).singleElement().asString().contains("b leads to the store B", "at a.");
  }

  @Test
  void aSuccessorIsFollowedOnceNoAddressAnswersForTheFormerStore() {
    StoreIdentity store = given("a");
    store.knows(List.of("a", "member"));
    store.heard("a", "B");
    store.heard("member", "");
    store.missed("member");
    assertThat(store.id()).isEqualTo("A");
    store.heard("a", "B");
    assertThat(store.id()).isEqualTo("B");
    assertThat(store.generation()).isEqualTo(1);
  }

  @Test
  void oneMemberAmongTheSeedsSufficesForARestore() {
    StoreIdentity store = given("a", "b", "c");
    store.listed(List.of("a", "b", "c"));
    store.heard("c", "B");
    store.missed("a");
    store.missed("b");
    assertThat(store.id()).isEqualTo("B");
  }

  @Test
  void theAddressOfAFormerMemberIntroducesNoSuccessor() {
    StoreIdentity removed = given("a", "b");
    removed.listed(List.of("a", "b"));
    removed.listed(List.of("a"));
    StoreIdentity reused = given("a", "b");
    reused.heard("b", "");
    reused.heard("b", "B");
    reused.heard("a", "");
    for (StoreIdentity store : List.of(removed, reused)) {
      store.heard("b", "B");
      store.missed("a");
      assertThat(store.id()).isEqualTo("A");
    }
  }

  @Test
  void itNeverReturnsToAStoreThatItHasLeft() {
    StoreIdentity store = given("balancer");
    store.heard("balancer", "B");
    assertThat(store.heard("balancer", "A")).contains("That store was replaced");
    assertThat(store.id()).isEqualTo("B");
  }

  @Test
  void aCallGivesUpItsDetoursAfterAnElectionAndATurnOfEachAddress() {
    long late = Duration.ofSeconds(3).toNanos();
    Detours detours = new Detours();
    detours.redirected("leader");
    assertThat(detours.areEndless("seed", 0, late)).isFalse();
    assertThat(detours.areEndless("leader", 0, 0)).isFalse();
    assertThat(detours.areEndless("leader", 2, late)).isFalse();
    assertThat(detours.areEndless("leader", 2, late)).isTrue();
    detours.redirected("next");
    assertThat(detours.areEndless("next", 0, late)).isFalse();
  }
}
