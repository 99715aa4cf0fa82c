package dev.ordinal.manager.keys;

import dev.ordinal.common.TextFile;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The access keys that a manager accepts. Those in a file can change while it runs. */
public final class AccessKeys {
  private static final Logger LOG = LoggerFactory.getLogger(AccessKeys.class);
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Pattern LINE = Pattern.compile("([^\\s=/]+)\\s*=\\s*(\\S+)");

  private final Map<String, String> fixed;
  private final Optional<Path> file;
  private final LongSupplier nanoTime;
  private Map<String, String> secrets;
  private long readNanos;
  private String problem = "";

  /**
   * @param fixed secrets by access key ID
   * @param file has more keys, one {@code ID=SECRET} a line
   * @throws IllegalArgumentException if the file cannot be read or is not valid
   */
  public AccessKeys(Map<String, String> fixed, Optional<Path> file, LongSupplier nanoTime) {
    this.fixed = Map.copyOf(fixed);
    this.file = file;
    this.nanoTime = nanoTime;
    this.readNanos = nanoTime.getAsLong();
    this.secrets = file.map(path -> read(path, fixed)).orElse(this.fixed);
  }

  /** Whether requests need no signature. An empty file admits nobody. */
  public boolean isOpen() {
    return fixed.isEmpty() && file.isEmpty();
  }

  /** The secrets by access key ID. While the file is not valid, the last valid ones stay. */
  public synchronized Map<String, String> secrets() {
    if (file.isPresent() && nanoTime.getAsLong() - readNanos >= FRESH_NANOS) {
      readNanos = nanoTime.getAsLong();
      try {
        secrets = read(file.get(), fixed);
        problem = "";
      } catch (IllegalArgumentException invalid) {
        warn(String.valueOf(invalid.getMessage()));
      }
    }
    return secrets;
  }

  /** The secret of a key that has signed before; throws {@link EcsException} if it was removed. */
  public String secret(String id) {
    String secret = secrets().get(id);
    if (secret == null) {
      throw new EcsException(EcsException.Kind.ACCESS_DENIED, "The access key %s was removed.", id);
    }
    return secret;
  }

  private void warn(String reason) {
    if (!reason.equals(problem)) {
      problem = reason;
      LOG.atWarn().addKeyValue("reason", reason).log("the access keys stay as they were");
    }
  }

  private static Map<String, String> read(Path file, Map<String, String> fixed) {
    List<String> lines;
    try {
      lines = TextFile.read(file).lines().map(String::strip).toList();
    } catch (IOException failure) {
      throw new IllegalArgumentException(Complaint.words(failure), failure);
    }
    Map<String, String> all = new HashMap<>(fixed);
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
        continue;
      }
      Matcher key = LINE.matcher(lines.get(i));
      if (!key.matches()) {
        throw new IllegalArgumentException(
            "%s, line %d: expected ID=SECRET".formatted(file, i + 1));
      } else if (all.putIfAbsent(key.group(1), key.group(2)) != null) {
        throw new IllegalArgumentException(
            "%s, line %d: the key %s is given twice".formatted(file, i + 1, key.group(1)));
      }
    }
    return Map.copyOf(all);
  }
}
