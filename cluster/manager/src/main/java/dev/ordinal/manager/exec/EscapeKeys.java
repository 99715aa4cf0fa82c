package dev.ordinal.manager.exec;

import com.google.protobuf.ByteString;
import java.util.Optional;

/** Finds the keys that end a session, as in ssh: {@code ~.} at the start of a line. */
final class EscapeKeys {
  private boolean isAtLineStart = true;
  private boolean holdsTilde;

  /** Returns the keys to send; empty: the session is to end. {@code ~~} sends one tilde. */
  Optional<ByteString> filter(ByteString typed) {
    ByteString.Output passed = ByteString.newOutput();
    for (byte key : typed) {
      if (holdsTilde && key == '.') {
        return Optional.empty();
      }
      if (holdsTilde && key != '~') {
        passed.write('~');
      }
      holdsTilde = isAtLineStart && key == '~';
      isAtLineStart = key == '\r' || key == '\n';
      if (!holdsTilde) {
        passed.write(key);
      }
    }
    return Optional.of(passed.toByteString());
  }
}
