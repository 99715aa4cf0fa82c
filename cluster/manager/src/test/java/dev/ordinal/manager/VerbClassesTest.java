package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.CommandCall;
import dev.ordinal.manager.remote.CommandCall.Place;
import dev.ordinal.manager.remote.LocalOptions;
import dev.ordinal.manager.remote.ManagerOptions;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** The thin client has no parser, so what it knows of the verbs must agree with their classes. */
class VerbClassesTest {
  @Test
  void theThinClientKnowsWhereEachVerbRuns() {
    Set<String> listings = VerbClasses.names(TableVerb.class);
    Set<String> onStore = VerbClasses.names(ClusterVerb.class);

    assertThat(VerbClasses.names(Object.class))
        .filteredOn(name -> name.split(" ", -1).length == 3)
        .isNotEmpty()
        .allSatisfy(name -> {
          Place other = onStore.contains(name) ? Place.STORE_OR_MANAGER : Place.CALLER;
          assertThat(Place.of(name))
              .as(name)
              .isEqualTo(listings.contains(name) ? Place.MANAGER : other);
        });
  }

  @Test
  void theThinClientKnowsAllLocalOptions() {
    Stream<String> local =
        Stream.of(ClusterVerb.class, TableVerb.class)
            .flatMap(kind -> VerbClasses.names(kind).stream())
            .map(name -> VerbClasses.create(name, Object.class).orElseThrow())
            .flatMap(verb -> CommandSpec.forAnnotatedObject(verb).mixins().values().stream())
            .filter(mixin ->
                mixin.userObject() instanceof LocalOptions
                    || mixin.userObject() instanceof ManagerOptions)
            .flatMap(mixin -> mixin.optionsMap().keySet().stream())
            .filter(name -> !Set.of("--cluster", "--manager", "--endpoint-url").contains(name));

    assertThat(local).hasSameElementsAs(CommandCall.LOCAL_OPTIONS);
  }
}
