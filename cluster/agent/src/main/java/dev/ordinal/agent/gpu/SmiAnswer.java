package dev.ordinal.agent.gpu;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.ordinal.agent.gpu.GpuInventory.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The exit code and the output of one run of {@code nvidia-smi}. The codes are those of its manual.
 */
public record SmiAnswer(int code, String text) {
  public static final SmiAnswer SILENT = new SmiAnswer(-1, "");
  public static final SmiAnswer NOT_INSTALLED = new SmiAnswer(-2, "");

  private static final int INVALID_ARGUMENT = 2;
  private static final int NOT_SUPPORTED = 3;

  private static final int NOT_FOUND = 6;
  private static final int NO_POWER = 8;
  private static final int NO_DRIVER = 9;
  private static final int INTERRUPT_ISSUE = 10;
  private static final int NO_LIBRARY = 12;
  private static final int NOT_IMPLEMENTED = 13;
  private static final int CORRUPT_INFOROM = 14;
  private static final int LOST = 15;
  private static final int VERSIONS_DIFFER = 18;
  private static final int OTHER = 255;

  private static final List<String> LOSSES =
      List.of("No devices were found", "the device handle for", "[GPU is lost]");

  private static final int COMPLAINT_MAX = 200;

  State state() {
    if (equals(SILENT)) {
      return State.SILENT;
    } else if (equals(NOT_INSTALLED)) {
      return State.NOT_INSTALLED;
    } else if (LOSSES.stream().anyMatch(text::contains)) {
      return State.INCOMPLETE; // The code for these differs between drivers.
    }
    return switch (code) {
      case 0 -> State.COMPLETE;
      case CORRUPT_INFOROM -> State.WARNED;

      case NOT_FOUND, NO_POWER, INTERRUPT_ISSUE, LOST -> State.INCOMPLETE;
      case NO_DRIVER, NO_LIBRARY, VERSIONS_DIFFER, OTHER -> State.DOWN;
      default -> State.UNREADABLE;
    };
  }

  /** Whether the query may have named a field that this driver or device lacks. */
  boolean refusesField() {
    return code == INVALID_ARGUMENT || code == NOT_SUPPORTED || code == NOT_IMPLEMENTED;
  }

  /** Whether a GPU has a fault that its row does not show. */
  boolean accusesListedGpu() {
    return code == NO_POWER || code == INTERRUPT_ISSUE;
  }

  /** Says what has gone wrong, with the first line that is no row. */
  String complaint() {
    if (equals(SILENT)) {
      return GpuInventory.SILENT.complaint();
    } else if (equals(NOT_INSTALLED)) {
      return "nvidia-smi is not in the agent's PATH";
    }
    String meaning =
        switch (code) {
          case NO_POWER -> "a power cable is not attached";
          case INTERRUPT_ISSUE -> "the driver has an interrupt issue with a GPU";
          case CORRUPT_INFOROM -> "an infoROM is corrupted";
          case LOST -> "a GPU has fallen off the bus";
          default -> "no cause is named";
        };
    String said =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.matches("\\d+,.*"))
            .findFirst()
            .orElse(meaning);
    return "%s (exit code %d of nvidia-smi)"
        .formatted(Ascii.truncate(said, COMPLAINT_MAX, "..."), code);
  }

  /** The lines with so many values. The last value may have commas. */
  List<List<String>> rows(int values) {
    return text.lines()
        .map(Splitter.on(',').trimResults().limit(values)::splitToList)
        .filter(row -> row.size() == values)
        .toList();
  }

  /** Null for the words that stand for a missing number, such as {@code [N/A]}. */
  static @Nullable Long number(String value) {
    return value.matches("\\d{1,15}") ? Long.valueOf(value) : null;
  }
}
