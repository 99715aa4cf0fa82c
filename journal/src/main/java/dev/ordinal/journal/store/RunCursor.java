package dev.ordinal.journal.store;

import static dev.ordinal.journal.store.SupersededPages.LENGTHS_BYTES;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An iterator over the rows in one run of {@link SupersededPages}. It moves only forward. It keeps
 * a copy of its page, so all runs can share one cursor of the database. Not thread-safe.
 */
final class RunCursor {
  private final StateDatabase.Cursor pages;
  private final int run;
  private byte[] page = {};

  /** Where the present row begins in the page. */
  private int at;

  private byte @Nullable [] row;

  private RunCursor(StateDatabase.Cursor pages, int run) {
    this.pages = pages;
    this.run = run;
  }

  /** Opens each run in the generation of {@code first} that has a row from there on. */
  static List<RunCursor> openAll(StateDatabase.Cursor pages, byte[] first) {
    List<RunCursor> runs = new ArrayList<>();
    int run = 0;
    // A seek beyond the end of a run finds the next run.
    for (int found = seekPage(pages, run, first); found >= 0; found = seekPage(pages, run, first)) {
      if (found == run) {
        RunCursor cursor = new RunCursor(pages, run);
        cursor.enterPage(first);
        runs.add(cursor);
      }
      run = Math.max(found, run + 1);
    }
    return runs;
  }

  /** Returns the run of the page that it has found, or -1. */
  private static int seekPage(StateDatabase.Cursor pages, int run, byte[] wanted) {
    return pages.seek(SupersededPages.key(run, wanted))
        ? SupersededPages.runOf(pages.row(), wanted)
        : -1;
  }

  /** The key of the present row; null at the end. */
  byte @Nullable [] row() {
    return row;
  }

  byte[] value() {
    return Arrays.copyOfRange(page, valueAt(), rowEnd());
  }

  /** Goes to the first row from {@code wanted} on, unless it is there or further already. */
  void seek(byte[] wanted) {
    if (row == null || skipTo(wanted)) {
      return;
    }
    if (seekPage(pages, run, wanted) == run) {
      enterPage(wanted);
    } else {
      row = null;
    }
  }

  void next() {
    byte[] left = Objects.requireNonNull(row);
    seek(Arrays.copyOf(left, left.length + 1));
  }

  private void enterPage(byte[] wanted) {
    page = pages.value();
    at = 0;
    if (!skipTo(wanted)) {
      throw damaged("it lacks its last row");
    }
  }

  /** Returns false at the end of the page. */
  private boolean skipTo(byte[] wanted) {
    for (; at < page.length; at = rowEnd()) {
      int from = at + LENGTHS_BYTES;
      if (from > page.length || rowEnd() > page.length) {
        throw damaged("it is cut off");
      }
      if (Arrays.compareUnsigned(page, from, valueAt(), wanted, Long.BYTES, wanted.length) >= 0) {
        byte[] found = Arrays.copyOf(wanted, Long.BYTES + lengthAt(at)); // with the generation
        System.arraycopy(page, from, found, Long.BYTES, lengthAt(at));
        row = found;
        return true;
      }
    }
    return false;
  }

  private static StorageFailure damaged(String why) {
    return StorageFailure.unreadable("a page of superseded versions", why);
  }

  private int lengthAt(int from) {
    return (page[from] & 0xFF) << Byte.SIZE | (page[from + 1] & 0xFF);
  }

  private int valueAt() {
    return at + LENGTHS_BYTES + lengthAt(at);
  }

  private int rowEnd() {
    return valueAt() + lengthAt(at + Short.BYTES);
  }
}
