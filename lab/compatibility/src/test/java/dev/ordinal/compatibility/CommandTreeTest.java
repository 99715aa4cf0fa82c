package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Primitives;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Switch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** All commands follow the conventions in docs/reference/cli.md. */
class CommandTreeTest {
  private static final Map<String, CommandSpec> VERBS = Commands.byName();

  /** Two spellings of one value, by the label in the help. The second is the bare one, if any. */
  private static final Map<String, List<String>> SPELLINGS =
      Map.ofEntries(
          Map.entry("TIME", List.of("2m", "120s")),
          Map.entry("TIME|never", List.of("2m", "120")),
          Map.entry("MILLIS", List.of("90s", "90000")),
          Map.entry("SECONDS", List.of("2m", "120")),
          Map.entry("MINUTES", List.of("120s", "2")),
          Map.entry("HOURS", List.of("1d", "24")),
          Map.entry("DAYS", List.of("1w", "7")),
          Map.entry("BYTES", List.of("4k", "4096")),
          Map.entry("MIB", List.of("4g", "4096")),
          Map.entry("UNITS", List.of("2cores", "2048")),
          Map.entry("on|off", List.of("on", "true")));

  private static final Pattern QUANTITY_WORD =
      Pattern.compile(
          "(?i)\\b(timeout|deadline|duration|interval|patience|ttl|keep|millis|seconds"
              + "|minutes|hours|days|bytes|[kmg]ib|memory|cpu|true)\\b");

  /** Verbs that change something, or run a server or a campaign. Any other verb reads. */
  private static final Pattern ACTS =
      Pattern.compile(
          """
          ordinal (up|completion|build|run|server|format|cert|administrator|unsafe-recover|console
            |manager|agent|scheduler|chaos|sim (explore|system)|experiment( packing)?
            |cloud (up|load|together)|blox serve|webhook(-pod)?|store-pod
            |cluster (exec|pause|resume|stop-unknown|secret (put|delete|create-key|rekey))
            |batch (run|submit|submit-file|retry|cancel|cancel-all|clean|schedule|unschedule)
            |node (init|join|leave|remove|run|start|stop|prepare-stop|address|reconnect|recover
              |renew|rotate|programs|watchdog|backup (set|off)|(token|profile) (create|revoke))
            |ecs-cli (compose (service )?)?
              (configure|instances|create|up|start|run|scale|stop|down|delete|rm))
          """
              .replaceAll("\n *", ""));

  /** The first is a server of the store, and the second only writes a file. */
  private static final Set<String> WITHOUT_CLUSTER =
      Set.of("ordinal batch run", "ordinal cluster secret create-key");

  private static Stream<ArgSpec> quantities() {
    return VERBS.values().stream()
        .flatMap(verb -> verb.args().stream())
        .filter(CommandTreeTest::isQuantity);
  }

  private static boolean isQuantity(ArgSpec argument) {
    String name = argument instanceof OptionSpec option ? option.longestName() : "";
    return argument.arity().max() > 0
        && (grammar(argument).isPresent()
            || SPELLINGS.containsKey(argument.paramLabel())
            || List.of(Duration.class, Boolean.class, Switch.class)
                .contains(Primitives.wrap(argument.type()))
            || (!argument.isMultiValue()
                && QUANTITY_WORD.matcher(name + " " + argument.paramLabel()).find()));
  }

  private static Optional<ITypeConverter<?>> grammar(ArgSpec argument) {
    return Stream.of(argument.converters()).filter(Grammar.class::isInstance).findAny();
  }

  /** Returns the names of the verbs with this property, without mere groups of verbs. */
  private static Stream<String> verbs(Predicate<CommandSpec> property) {
    return VERBS.entrySet().stream()
        .filter(verb -> runs(verb.getValue()) && property.test(verb.getValue()))
        .map(Map.Entry::getKey);
  }

  private static boolean runs(CommandSpec verb) {
    return verb.subcommands().isEmpty() || verb.userObject() instanceof Callable;
  }

  @Test
  void everyTimeSizeAndSwitchHasAConverterOfTheGrammarAndItsLabel() {
    assertThat(
            quantities()
                .filter(
                    each -> grammar(each).isEmpty() || !SPELLINGS.containsKey(each.paramLabel()))
                .map(String::valueOf))
        .isEmpty();
  }

  @Test
  void aBareNumberCountsInTheUnitThatTheHelpNames() {
    assertThat(
            quantities().filter(each -> each.type() != Instant.class && grammar(each).isPresent()))
        .hasSizeGreaterThan(100)
        .allSatisfy(argument -> {
          ITypeConverter<?> converter = grammar(argument).orElseThrow();
          List<String> same = Objects.requireNonNull(SPELLINGS.get(argument.paramLabel()));
          Object value = converter.convert(same.getFirst());
          assertThat(value)
              .isInstanceOf(Primitives.wrap(argument.type()))
              .isEqualTo(converter.convert(same.getLast()));
        });
  }

  @Test
  void everyVerbThatReadsPrintsJson() {
    assertThat(
            verbs(verb -> verb.findOption("--json") == null)
                .filter(ACTS.asMatchPredicate().negate()))
        .isEmpty();
  }

  @Test
  void everyVerbOfClusterAndBatchFindsItsClusterByTheSameOptions() {
    List<String> options =
        List.of(
            "--cluster",
            "--addresses",
            "--manager",
            "--endpoint-url",
            "--access-key",
            "--region",
            "--tls-cert",
            "--tls-key",
            "--tls-ca");

    assertThat(
            verbs(verb -> !verb.optionsMap().keySet().containsAll(options))
                .filter(name -> name.matches("ordinal (cluster|batch) .*")))
        .hasSameElementsAs(WITHOUT_CLUSTER);
  }
}
