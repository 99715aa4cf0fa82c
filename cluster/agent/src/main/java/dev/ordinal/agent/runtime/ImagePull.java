package dev.ordinal.agent.runtime;

/** When an agent pulls the image of a new task. */
public enum ImagePull {
  /** Every time. If the pull fails, {@link CachedImages} decides about the cached image. */
  ALWAYS,
  /** Only if the engine does not have the image. */
  MISSING,
  /** Never: the image must be in the engine. */
  NEVER;

  /** The description of the option that sets it. */
  public static final String HELP =
      "When a new task pulls its image: always (the default; if that fails, the cached image is"
          + " used, except to deploy a service), missing or never.";
}
