package dev.ordinal.agent.runtime;

/** When an agent pulls the image of a new task. */
public enum ImagePull {
  /** Every time. The cached image is used only if the pull fails. */
  ALWAYS,
  /** Only if the engine does not have the image. */
  MISSING,
  /** Never: the image must be in the engine. */
  NEVER;

  /** The description of the option that sets it. */
  public static final String HELP =
      "When a new task pulls its image: always (the default; the cached image is used if that"
          + " fails), missing or never.";
}
