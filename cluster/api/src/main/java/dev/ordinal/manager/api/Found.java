package dev.ordinal.manager.api;

import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Realm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What there is of several requested things, and why the others are missing. */
record Found<T>(List<T> items, List<Failure> failures) {
  /** Looks up each of {@code wanted}, ARNs or names, by its name. */
  static <T> Found<T> of(
      Realm realm, Realm.Kind kind, List<String> wanted, Function<String, Optional<T>> lookup) {
    return collect(
        wanted.stream().map(text -> Realm.name(kind, text)), lookup, name -> realm.arn(kind, name));
  }

  /**
   * The same for parts of a cluster.
   *
   * @throws EcsException if an ARN names another cluster
   */
  static <T> Found<T> in(
      ArnFormat arns,
      String cluster,
      Realm.Kind kind,
      List<String> wanted,
      Function<String, Optional<T>> lookup) {
    return collect(
        wanted.stream().map(text -> Realm.nameIn(cluster, kind, text)),
        lookup,
        name -> arns.of(kind, cluster, name));
  }

  private static <T> Found<T> collect(
      Stream<String> names, Function<String, Optional<T>> lookup, UnaryOperator<String> arn) {
    Found<T> found = new Found<>(new ArrayList<>(), new ArrayList<>());
    names.forEach(name ->
        lookup
            .apply(name)
            .ifPresentOrElse(
                found.items::add,
                () -> found.failures.add(new Failure(arn.apply(name), Failure.MISSING))));
    return found;
  }

  <R> List<R> map(Function<T, R> form) {
    return items.stream().map(form).toList();
  }
}
