package dev.ordinal.placer.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Eligible;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.NewRow;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Selector;
import dev.ordinal.placer.request.Size;
import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.request.Template;
import dev.ordinal.placer.request.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds the request for one task, or for a gang of equal ones. */
public final class Wish {
  public static final String RESERVATIONS = "reservation/";

  private static final long DAY_MILLIS = 86_400_000;

  private final String key;
  private final String size;
  private final List<Ask<Key>> shared = new ArrayList<>();
  private final List<Ask<Template>> local = new ArrayList<>();
  private Eligible eligible = Eligible.ALL;
  private Strategy strategy = Strategy.RANDOM;
  private @Nullable Template rowPrefix;
  private @Nullable Template value;
  private Alternative writes = Task.NO_WRITES;
  private List<Key> preferred = List.of();
  private long waitMillis;
  private int priority;
  private boolean reserves;

  private Wish(String key, String size) {
    this.key = key;
    this.size = size;
  }

  public static Wish task(String key, String size) {
    return new Wish(key, size);
  }

  public static Template template(String text) {
    return Template.parse(text.getBytes(UTF_8));
  }

  public Wish on(List<String> machines) {
    eligible = Eligible.of(keys(machines)).matching(eligible.selector());
    return this;
  }

  public Wish matching(String selector) {
    eligible = eligible.matching(Selector.parse(selector));
    return this;
  }

  public Wish choosing(Strategy chosen) {
    strategy = chosen;
    return this;
  }

  public Wish preferring(List<String> machines) {
    preferred = keys(machines);
    return this;
  }

  /** Without amounts, the candidates are names. With a placeholder, they depend on the machine. */
  public Wish also(String amounts, int count, List<String> candidates) {
    Size each = new Size(Amounts.of(amounts));
    if (candidates.getFirst().contains("{")) {
      List<Template> templates = candidates.stream().map(Wish::template).toList();
      local.add(new Ask<>(each, templates, count, amounts.isEmpty()));
    } else {
      shared.add(new Ask<>(each, keys(candidates), count, amounts.isEmpty()));
    }
    return this;
  }

  public Wish also(String amounts, String pool) {
    return also(amounts, 1, List.of(pool));
  }

  public Wish under(String prefix) {
    rowPrefix = template(prefix);
    return this;
  }

  public Wish withValue(String text) {
    value = template(text);
    return this;
  }

  public Wish writing(List<Guard> guards, Operation... operations) {
    writes = new Alternative(guards, List.of(operations));
    return this;
  }

  public Wish waiting() {
    waitMillis = DAY_MILLIS;
    return this;
  }

  public Wish reserving() {
    reserves = true;
    return waiting();
  }

  public Wish withPriority(int number) {
    priority = number;
    return this;
  }

  public Task asTask() {
    return named(key);
  }

  public Request request() {
    return new Request(List.of(asTask()), Affinity.NONE, waits(), 100);
  }

  /** The keys of its tasks end with their numbers. */
  public Request gang(int tasks) {
    List<Task> all = IntStream.range(0, tasks).mapToObj(i -> named(key + "-" + i)).toList();
    return new Request(all, Affinity.NONE, waits(), 100 * tasks);
  }

  private Task named(String name) {
    Needs needs = new Needs(new Size(Amounts.of(size)), eligible, strategy, shared, local);
    NewRow row = new NewRow(Value.of("placed"), value, rowPrefix, Tenure.FOREVER);
    return new Task(Key.of(name), row, needs, writes, preferred);
  }

  private Wait waits() {
    return new Wait(waitMillis, priority, reserves ? Key.of(RESERVATIONS) : null, 0);
  }

  private static List<Key> keys(List<String> texts) {
    return texts.stream().map(Key::of).toList();
  }
}
