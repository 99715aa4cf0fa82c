package dev.ordinal.compatibility;

import dev.ordinal.local.LocalCluster;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Moves the default ports that tutorials show to free ones, all by the same distance, so that a
 * tutorial can run beside other tests and beside a store of the developer.
 *
 * @param first stands for 7411, the first port of {@code ordinal up}
 */
record TutorialPorts(int first) {
  private static final int STORE = 7411;
  private static final int MANAGER = 7500;

  private static final Pattern SHOWN = Pattern.compile("(?<=127\\.0\\.0\\.1:)7[4-6]\\d\\d\\b");

  /** The manager's port lies between those of the store. */
  static TutorialPorts reserve() {
    return new TutorialPorts(LocalCluster.Layout.reserve(3));
  }

  String moved(String page) {
    return SHOWN
        .matcher(page)
        .replaceAll(port -> Integer.toString(moved(Integer.parseInt(port.group()))))
        .replace("127.0.0.1:2000", "127.0.0.1:" + blox());
  }

  private int moved(int port) {
    return first + port - STORE;
  }

  private int blox() {
    return moved(MANAGER) + 1;
  }

  /** The command, with the options that make it listen on these ports. */
  String withOptions(String command) {
    return command
        .replace("./ordinal up", "./ordinal up --port " + first)
        .replace("./ordinal backup restore", "./ordinal backup restore --port " + first)
        .replace(
            "./ordinal cloud up",
            "./ordinal cloud up --store-port %d --port %d --blox-port %d"
                .formatted(first, moved(MANAGER), blox()));
  }

  /** What makes other commands find these ports. */
  Map<String, String> variables() {
    return Map.of(
        "ORDINAL_ADDRESSES",
        moved("127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413"),
        "BLOX_HOST",
        "127.0.0.1:" + blox());
  }

  /** Without the advice that commands print only on other ports than the default. */
  static String withoutAdvice(String output) {
    return output
        .replaceAll("(?m)^ *export ORDINAL_ADDRESSES=.*\n", "")
        .replaceAll("(?m)(?<=^  \\./ordinal up )(.*) --port \\d+$", "$1");
  }
}
