package dev.ordinal.manager.api;

import dev.ordinal.manager.model.Realm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What there is of several requested things, and why the others are missing. */
record Found<T>(List<T> items, List<Failure> failures) {
  /** Looks up each of {@code wanted}, ARNs or names, by its name. */
  static <T> Found<T> of(
      Realm realm, Realm.Kind kind, List<String> wanted, Function<String, Optional<T>> lookup) {
    Found<T> found = new Found<>(new ArrayList<>(), new ArrayList<>());
    for (String text : wanted) {
      String name = Realm.name(kind, text);
      Failure missing = new Failure(realm.arn(kind, name), Failure.MISSING);
      lookup.apply(name).ifPresentOrElse(found.items::add, () -> found.failures.add(missing));
    }
    return found;
  }

  <R> List<R> map(Function<T, R> form) {
    return items.stream().map(form).toList();
  }
}
