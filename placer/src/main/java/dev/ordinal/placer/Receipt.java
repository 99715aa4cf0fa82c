package dev.ordinal.placer;

import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Limits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The label that says for which calls a transaction was made, such as {@code 9f3c:1-5,8 a07e:2}. It
 * lets the next leader tell a call's own placement from another scheduler's.
 */
final class Receipt {
  static final String PLACES = "placer.calls";
  static final String UNDOES = "placer.undoes";

  private static final Pattern RUN = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");
  private static final int BYTES_MAX = Limits.LABEL_BYTES_MAX - 80;

  private final Map<Long, List<long[]>> runs = new LinkedHashMap<>();

  /** No less than its length. */
  private int bytes;

  static Label undoing(long client, long call) {
    Receipt receipt = new Receipt();
    receipt.add(client, call);
    return receipt.label(UNDOES);
  }

  boolean isFull() {
    return bytes > BYTES_MAX;
  }

  void add(long client, long call) {
    List<long[]> own = runs.computeIfAbsent(client, _ -> new ArrayList<>());
    if (!own.isEmpty() && own.getLast()[1] == call - 1) {
      bytes += own.getLast()[0] == call - 1 ? digits(call) + 1 : digits(call) - digits(call - 1);
      own.getLast()[1] = call;
    } else {
      bytes += (own.isEmpty() ? 17 : 0) + digits(call) + 1;
      own.add(new long[] {call, call});
    }
  }

  private static int digits(long number) {
    return Long.toString(number).length();
  }

  Label label(String name) {
    StringJoiner text = new StringJoiner(" ");
    runs.forEach((client, own) -> {
      StringJoiner calls = new StringJoiner(",", Long.toHexString(client) + ":", "");
      own.forEach(
          run -> calls.add(run[0] == run[1] ? Long.toString(run[0]) : run[0] + "-" + run[1]));
      text.add(calls.toString());
    });
    return new Label(name, text.toString());
  }

  /** The runs of the calls of {@code client} in a label, each as its first and last ID. */
  static List<long[]> runsIn(Label label, long client) {
    String start = Long.toHexString(client) + ":";
    return Stream.of(label.value().split(" ", -1))
        .filter(part -> part.startsWith(start))
        .flatMap(part -> RUN.matcher(part.substring(start.length())).results())
        .map(run ->
            new long[] {
              Long.parseLong(run.group(1)),
              Long.parseLong(Objects.toString(run.group(2), run.group(1)))
            })
        .toList();
  }
}
