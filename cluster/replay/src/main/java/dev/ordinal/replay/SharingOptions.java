package dev.ordinal.replay;

import com.google.common.base.Splitter;
import dev.ordinal.common.Amount;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Quotas and preemption: a picocli mixin. */
final class SharingOptions {
  @Option(
      names = "--guarantee",
      paramLabel = "SHARE:AMOUNTS",
      description =
          "What a share can take back, such as vision:cpu=64cores,gpu=8. It needs --preemption.")
  private List<String> guarantees = List.of();

  @Option(
      names = "--ceiling",
      paramLabel = "SHARE:AMOUNTS",
      description =
          "The most that a share may use, in the same form. In a file, a core is cpu=1000.")
  private List<String> ceilings = List.of();

  @Option(names = "--preemption", description = "Stop tasks for higher ranks and for guarantees.")
  private boolean preempts;

  @Within(min = 0, max = Long.MAX_VALUE / 1000)
  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      converter = Grammar.LongSeconds.class,
      description = "The age at which waiting work reserves capacity (default: ${DEFAULT-VALUE}).")
  private long patienceSeconds = SharingSettings.NONE.queue().patienceSeconds();

  /**
   * Throws {@link IllegalArgumentException} for an option that would have no effect on the trace.
   *
   * @param cpu the unit of CPU in the trace
   * @param recorded holds unless an option {@code isGiven}
   */
  SharingSettings settings(
      Trace trace, Amount cpu, SharingSettings recorded, Predicate<String> isGiven) {
    boolean isOn = isGiven.test("--preemption") ? preempts : recorded.policy().preemption();
    if (!guarantees.isEmpty() && !isOn) {
      throw new IllegalArgumentException(
          "--guarantee has no effect without --preemption; add that");
    }
    Set<String> shares = new TreeSet<>();
    trace
        .scheduled()
        .forEach(task -> Optional.ofNullable(task.terms().share()).ifPresent(shares::add));
    SortedMap<String, Quota> quotas = new TreeMap<>(recorded.policy().quotas());
    for (String text : ceilings) {
      String share = share(text, shares);
      quotas.put(
          share, quotas.getOrDefault(share, Quota.NONE).changed(Map.of(), amounts(text, cpu)));
    }
    for (String text : guarantees) {
      String share = share(text, shares);
      quotas.put(
          share, quotas.getOrDefault(share, Quota.NONE).changed(amounts(text, cpu), Map.of()));
    }
    return new SharingSettings(
        new SharingPolicy(isOn, new TreeSet<>(), quotas, recorded.policy().minRunSeconds()),
        isGiven.test("--patience")
            ? recorded.queue().withPatienceSeconds(patienceSeconds)
            : recorded.queue());
  }

  private static String share(String text, Set<String> known) {
    if (!text.matches("[^:]+:\\w+=[^,=]+(,\\w+=[^,=]+)*")) {
      throw new IllegalArgumentException(
          "a quota has the form vision:cpu=64000,gpu=8, not '%s'".formatted(text));
    }
    String share = text.substring(0, text.indexOf(':'));
    if (!known.contains(share)) {
      // A trace of Slurm has one spelling for names that differ only in letter case.
      List<String> alike = known.stream().filter(share::equalsIgnoreCase).toList();
      if (alike.size() == 1) {
        return alike.getFirst();
      }
      throw new IllegalArgumentException(
          "the trace has no share %s; it has %s"
              .formatted(share, known.isEmpty() ? "none" : Phrases.some(List.copyOf(known))));
    }
    return share;
  }

  private static Map<String, String> amounts(String text, Amount cpu) {
    Map<String, String> amounts =
        new HashMap<>(
            Splitter.on(',')
                .withKeyValueSeparator('=')
                .split(text.substring(text.indexOf(':') + 1)));
    String typed = amounts.getOrDefault("cpu", "none");
    if (!typed.equals("none")) {
      cpu.warning("cpu", typed).ifPresent(System.err::println);
      amounts.put("cpu", cpu.parse(typed).toString());
    }
    return amounts;
  }
}
