package dev.ordinal.kubernetes.plan;

/** The name of an object in Kubernetes. Several objects may have it, one after another. */
public sealed interface Subject {
  /** Whether {@code text} can be the name of an object or a UID, and so a part of a key. */
  static boolean isName(String text) {
    return text.length() <= 253 && text.matches("[A-Za-z0-9][A-Za-z0-9.-]*");
  }

  /** The name of a pod. */
  record PodName(String namespace, String name) implements Subject {
    /** Whether a pod could have this name. */
    public boolean isValid() {
      return isName(namespace) && isName(name);
    }

    @Override
    public String toString() {
      return "pod " + namespace + "/" + name;
    }
  }

  /** The name of a node. */
  record NodeName(String name) implements Subject {
    /** Whether a node could have this name. Kubernetes does not check that in a binding. */
    public boolean isValid() {
      return isName(name);
    }

    @Override
    public String toString() {
      return "node " + name;
    }
  }

  /** The name of a resource claim. */
  record ClaimName(String namespace, String name) implements Subject {
    @Override
    public String toString() {
      return "claim " + namespace + "/" + name;
    }
  }

  /**
   * A device, as {@code DRIVER/POOL/DEVICE}. It is no object of its own, so it is always missing.
   */
  record DeviceName(String name) implements Subject {
    @Override
    public String toString() {
      return "device " + name;
    }
  }
}
