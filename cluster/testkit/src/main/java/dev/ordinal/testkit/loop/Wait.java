package dev.ordinal.testkit.loop;

/** One wait of a thread. The first event that resumes it ends it, and later ones do nothing. */
final class Wait implements Timer.Step {

  final Thread thread = Thread.currentThread();
  boolean isOver;
}
