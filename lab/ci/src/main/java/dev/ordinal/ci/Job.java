package dev.ordinal.ci;

/**
 * The tests of one class that run in one piece.
 *
 * @param selection the tag expression by which the user chose them
 * @param alone whether they need the whole machine
 */
record Job(TestModule module, String className, String selection, Form form, boolean alone) {
  String tags() {
    return "(" + selection + ") & " + form.tags + (alone ? " & alone" : " & !alone");
  }

  /** The name stays if the class moves to another package or module. */
  String name() {
    String simpleName = className.substring(className.lastIndexOf('.') + 1);
    return simpleName + form.suffix + (alone ? " (alone)" : "");
  }
}
