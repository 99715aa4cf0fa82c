package dev.ordinal.console.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the first fields in which two documents differ. Its memory does not grow with them. */
final class FieldChanges {
  static final int FIELDS_MAX = 12;

  /** How much of two long texts is kept before their first difference. */
  private static final int CONTEXT = 40;

  private final List<Comparison.Field> found = new ArrayList<>();

  private FieldChanges() {}

  /** At most one more than {@link #FIELDS_MAX}. A missing node stands for no document. */
  static List<Comparison.Field> between(JsonNode before, JsonNode after) {
    FieldChanges changes = new FieldChanges();
    changes.compare("", before, after);
    return changes.found;
  }

  private void compare(String path, JsonNode before, JsonNode after) {
    String old = text(before);
    String now = text(after);
    if (!Objects.equals(old, now)) {
      int start = old == null || now == null ? 0 : start(old, now);
      found.add(new Comparison.Field(path, part(old, start), part(now, start)));
    }
    Set<String> names = new LinkedHashSet<>(after.propertyNames());
    names.addAll(before.propertyNames());
    for (Iterator<String> each = names.iterator(); each.hasNext() && hasRoom(); ) {
      String name = each.next();
      compare(
          cut(path.isEmpty() ? name : path + "." + name, 0), before.path(name), after.path(name));
    }
    for (int i = 0; (before.has(i) || after.has(i)) && hasRoom(); i++) {
      compare(cut(path + "[" + i + "]", 0), before.path(i), after.path(i));
    }
  }

  private boolean hasRoom() {
    return found.size() <= FIELDS_MAX;
  }

  private static @Nullable String text(JsonNode node) {
    if (node.isMissingNode() || node.isContainer()) {
      return null;
    }
    return node.isString() ? node.asString() : node.toString();
  }

  private static int start(String one, String other) {
    int first = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return first < ShownContent.BRIEF - CONTEXT ? 0 : first - CONTEXT;
  }

  private static @Nullable String part(@Nullable String text, int start) {
    return text == null ? null : cut(text, start);
  }

  private static String cut(String text, int start) {
    int end = Math.min(text.length(), start + ShownContent.BRIEF);
    return (start > 0 ? "…" : "") + text.substring(start, end) + (end < text.length() ? "…" : "");
  }
}
