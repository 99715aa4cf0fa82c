package dev.ordinal.demo.workload;

import java.io.IOException;

/** A CSV file does not say what it should; the message names file, line, column and value. */
public final class MalformedCsvException extends IOException {
  private static final long serialVersionUID = 1L;

  MalformedCsvException(String message) {
    super(message);
  }
}
