package dev.ordinal.manager.remote;

import dev.ordinal.terminal.Screen;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Asks a manager to parse a command line, and to run it. The manager closes the channel if only the
 * caller can run the command, or explain what is wrong with it. Otherwise it sends an {@link
 * Offer}, and both go on as after a {@link VerbCall}. So nothing changes before the caller has
 * answered the offer.
 *
 * @param verb its whole name, such as {@code ordinal batch list}
 * @param words those after the verb, as they were typed
 * @param columns the width of the caller's terminal, or {@link Screen#UNLIMITED}
 */
public record CommandCall(String verb, List<String> words, int columns) {
  public static final String KIND = "command";

  /** These options name files, keys or routes of the caller. No manager gets or parses them. */
  public static final Set<String> LOCAL_OPTIONS =
      Set.of(
          "--addresses",
          "--access-key",
          "--region",
          "--secret-key",
          "--tls-cert",
          "--tls-key",
          "--tls-ca");

  /** A pattern for the options whose value only says where a verb works. */
  private static final String TARGET_OPTIONS = "--cluster|--manager|--endpoint-url";

  public CommandCall {
    Objects.requireNonNull(verb, "verb");
    words = List.copyOf(words);
  }

  /**
   * Returns false if the verb with this whole name only reads, given these valid arguments. The
   * thin client has no parser, and a manager's offer does not tell.
   */
  static boolean mayWrite(String verb, List<String> words) {
    List<String> options = words.contains("--") ? words.subList(0, words.indexOf("--")) : words;
    return switch (verb) {
      case "ordinal batch submit", "ordinal batch submit-file" ->
          !options.contains("--dry-run") && !options.contains("--dry-run=true");
      case "ordinal batch queue",
          "ordinal cluster audit",
          "ordinal cluster file-system",
          "ordinal cluster history",
          "ordinal cluster limits",
          "ordinal cluster quota",
          "ordinal cluster versions",
          "ordinal cluster volume" ->
          options.stream().anyMatch(CommandCall::isSetting);
      case "ordinal cluster network", "ordinal cluster preemption" ->
          options.stream().anyMatch(CommandCall::isSetting) || hasParameter(words);
      case "ordinal batch explain",
          "ordinal batch list",
          "ordinal batch schedules",
          "ordinal batch wait",
          "ordinal cluster changes",
          "ordinal cluster dry-run",
          "ordinal cluster explain",
          "ordinal cluster schedulers",
          "ordinal cluster secret list",
          "ordinal cluster settings" ->
          false;
      default -> Place.of(verb) != Place.MANAGER;
    };
  }

  /** Only listings are shortened for a terminal, because asking for its width is slow. */
  static int columnsFor(String verb, List<String> words) {
    boolean isListing = Place.of(verb) == Place.MANAGER || verb.equals("ordinal cluster changes");
    return isListing && !words.contains("--json") ? Screen.columns() : Screen.UNLIMITED;
  }

  private static boolean isSetting(String word) {
    return word.startsWith("-") && !word.matches("(--json|" + TARGET_OPTIONS + ")(=.*)?");
  }

  private static boolean hasParameter(List<String> words) {
    String previous = "";
    for (String word : words) {
      if (!word.startsWith("-") && !previous.matches(TARGET_OPTIONS)) {
        return true;
      }
      previous = word;
    }
    return false;
  }

  /** Where a verb can run. */
  public enum Place {
    CALLER,
    /** It is a listing, which always asks a manager. */
    MANAGER,
    /** It is a {@link ClusterVerb}. */
    STORE_OR_MANAGER;

    /** Returns the place of the verb with this whole name. */
    public static Place of(String verb) {
      return switch (verb) {
        case "ordinal cluster instances", "ordinal cluster services", "ordinal cluster tasks" ->
            MANAGER;
        case "ordinal batch run",
            "ordinal cluster exec",
            "ordinal cluster logs",
            "ordinal cluster secret",
            "ordinal cluster shares",
            "ordinal cluster usage",
            "ordinal cluster why" ->
            CALLER;
        default -> STORE_OR_MANAGER;
      };
    }
  }

  /**
   * Says that the manager will run the command.
   *
   * @param isRepeatable whether the command may begin again when its manager fails
   * @param file the word that names its input; empty if it has none
   */
  public record Offer(boolean isRepeatable, String file) {
    static Offer parse(byte[] message) {
      return new Offer(
          message[0] == 'R', new String(message, 1, message.length - 1, StandardCharsets.UTF_8));
    }

    public byte[] toBytes() {
      return ((isRepeatable ? "R" : "-") + file).getBytes(StandardCharsets.UTF_8);
    }
  }

  /** Returns the request of its channel. A JSON mapper would load a thousand classes. */
  byte[] toRequest() {
    String body =
        "{\"verb\":"
            + quoted(verb)
            + ",\"columns\":"
            + columns
            + ",\"words\":["
            + String.join(",", words.stream().map(CommandCall::quoted).toList())
            + "]}";
    return ("{\"kind\":\"" + KIND + "\",\"body\":" + body + "}").getBytes(StandardCharsets.UTF_8);
  }

  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    JsonStringEncoder.getInstance().quoteAsString(text, json);
    return json.append('"').toString();
  }
}
