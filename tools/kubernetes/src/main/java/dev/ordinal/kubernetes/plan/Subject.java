package dev.ordinal.kubernetes.plan;

/** The name of an object in Kubernetes. Several objects may have it, one after another. */
public sealed interface Subject {
  /** The name of a pod. */
  record PodName(String namespace, String name) implements Subject {
    @Override
    public String toString() {
      return "pod " + namespace + "/" + name;
    }
  }

  /** The name of a node. */
  record NodeName(String name) implements Subject {
    /** Whether a node could have this name. Kubernetes does not check that in a binding. */
    public boolean isValid() {
      return !name.isEmpty()
          && name.length() <= 253
          && name.chars().allMatch(c -> c < 0x80 && (Character.isLetterOrDigit(c) || isMark(c)));
    }

    private static boolean isMark(int character) {
      return character == '-' || character == '.';
    }

    @Override
    public String toString() {
      return "node " + name;
    }
  }
}
