package dev.ordinal.testsupport;

import java.time.Duration;
import java.util.Locale;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Sets the defaults of a JVM before its first test. */
public final class TestDefaults implements LauncherSessionListener {
  /** For the service loader. */
  public TestDefaults() {}

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    apply();
  }

  /** Sets the defaults. A program that a test starts calls this itself. */
  public static void apply() {
    // Only a failing test waits this long, so the limit can suit a slow and busy machine.
    Awaitility.setDefaultTimeout(Duration.ofMinutes(3));
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
    // Every program does this at its start, which tests bypass. The rules of letter case stay.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
  }
}
