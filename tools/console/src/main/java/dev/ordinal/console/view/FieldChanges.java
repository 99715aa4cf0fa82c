package dev.ordinal.console.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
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

  /** At most one more than {@link #FIELDS_MAX}. */
  static List<Comparison.Field> between(Document before, Document after) {
    FieldChanges changes = new FieldChanges();
    changes.compare("", before, after);
    return changes.found;
  }

  private void compare(String path, Document before, Document after) {
    if (before.stored().equals(after.stored())) {
      return;
    }
    compareLeaves(path, before, after);
    Set<String> names = new LinkedHashSet<>(after.shown().propertyNames());
    names.addAll(before.shown().propertyNames());
    for (Iterator<String> each = names.iterator(); each.hasNext() && hasRoom(); ) {
      String name = each.next();
      compare(
          cut(path.isEmpty() ? name : path + "." + name, 0), before.field(name), after.field(name));
    }
    for (int i = 0; (before.shown().has(i) || after.shown().has(i)) && hasRoom(); i++) {
      compare(cut(path + "[" + i + "]", 0), before.item(i), after.item(i));
    }
  }

  private void compareLeaves(String path, Document before, Document after) {
    String old = text(before.shown());
    String now = text(after.shown());
    if (old == null || now == null) {
      if (old != null || now != null) {
        found.add(new Comparison.Field(path, part(old, 0), part(now, 0)));
      }
    } else if (!old.equals(now)) {
      int start = startBefore(Arrays.mismatch(old.toCharArray(), now.toCharArray()));
      found.add(new Comparison.Field(path, cut(old, start), cut(now, start)));
    } else if (before.hides() || after.hides()) {
      found.add(new Comparison.Field(path, old, Redaction.HIDDEN_CHANGE));
    } else {
      // Only the quotes tell the text "1" from the number.
      found.add(
          new Comparison.Field(
              path, cut(before.shown().toString(), 0), cut(after.shown().toString(), 0)));
    }
  }

  private boolean hasRoom() {
    return found.size() <= FIELDS_MAX;
  }

  /** Null if there is nothing, or if the node's own fields show it. */
  private static @Nullable String text(JsonNode node) {
    if (node.isMissingNode() || (node.isContainer() && !node.isEmpty())) {
      return null;
    }
    return node.isString() ? node.asString() : node.toString();
  }

  /** Where to begin a long text, so that its first difference shows. */
  static int startBefore(int difference) {
    return difference < ShownContent.BRIEF - CONTEXT ? 0 : difference - CONTEXT;
  }

  private static @Nullable String part(@Nullable String text, int start) {
    return text == null ? null : cut(text, start);
  }

  private static String cut(String text, int start) {
    int end = Math.min(text.length(), start + ShownContent.BRIEF);
    return (start > 0 ? "…" : "") + text.substring(start, end) + (end < text.length() ? "…" : "");
  }
}
