package dev.ordinal.chaos.cluster;

/**
 * How many processors a replica sees, whatever the machine has. Above two, a replica spreads its
 * work over more threads, so runs must cover both cases.
 */
public enum Processors {
  TWO(2),
  FOUR(4);

  /** The launcher passes the options in this environment variable to the JVM. */
  public static final String VARIABLE = "ORDINAL_JAVA_OPTS";

  private final int count;

  Processors(int count) {
    this.count = count;
  }

  /** Returns four for an even seed, and two for an odd one. */
  public static Processors ofSeed(long seed) {
    return seed % 2 == 0 ? FOUR : TWO;
  }

  public String jvmOption() {
    return "-XX:ActiveProcessorCount=" + count;
  }

  @Override
  public String toString() {
    return "replicas see " + count + " processors";
  }
}
