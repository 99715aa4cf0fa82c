package ordinal

import "testing"

func expectStore(t *testing.T, store *identity, wanted string) {
	t.Helper()
	if found := store.current().cluster; found != wanted {
		t.Errorf("the store is %q, not %q", found, wanted)
	}
}

func TestASuccessorIsFollowedOnceNoAddressAnswersForTheFormerStore(t *testing.T) {
	store := newIdentity([]string{"a"}, func(string) {})
	store.heard("member", "B")
	expectStore(t, store, "")
	store.heard("a", "A")
	store.listed([]string{"member"})
	store.heard("a", "B")
	store.heard("member", "")
	store.missed("member")
	expectStore(t, store, "A")
	store.heard("a", "B")
	expectStore(t, store, "B")
	store.missed("member")
	store.heard("a", "A")
	expectStore(t, store, "B")
}

func TestOnlyASeedThatWasAMemberToTheEndIntroducesASuccessor(t *testing.T) {
	for followed, members := range map[string][]string{"B": {"a", "b"}, "A": {"a"}} {
		store := newIdentity([]string{"a", "b"}, func(string) {})
		store.heard("a", "A")
		store.listed([]string{"a", "b"})
		store.listed(members)
		store.heard("b", "B")
		store.missed("a")
		expectStore(t, store, followed)
	}
}
