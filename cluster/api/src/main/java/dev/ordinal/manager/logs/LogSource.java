package dev.ordinal.manager.logs;

import java.util.List;

/** Who wrote a log entry. */
public enum LogSource {
  STDOUT(1),
  STDERR(2),
  /** A remark of Ordinal, such as that output was dropped or an agent is away. */
  NOTICE(3);

  private static final List<LogSource> ALL = List.of(values());

  private final int code;

  LogSource(int code) {
    this.code = code;
  }

  /** The number on the wire and in files. A source of a later version is read as a notice. */
  public int code() {
    return code;
  }

  public static LogSource of(int code) {
    return code >= STDOUT.code && code <= NOTICE.code ? ALL.get(code - 1) : NOTICE;
  }
}
