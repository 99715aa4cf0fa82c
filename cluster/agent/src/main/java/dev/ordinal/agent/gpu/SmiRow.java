package dev.ordinal.agent.gpu;

import dev.ordinal.agent.gpu.GpuDevice.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The values that {@code nvidia-smi --query-gpu} prints for one GPU. */
record SmiRow(List<String> fields, List<String> values) {
  private static final String MIG = "mig.mode.current";
  private static final String ACTION = "gpu_recovery_action";
  private static final String REMAP_FAILED = "remapped_rows.failure";
  private static final String REMAP_PENDING = "remapped_rows.pending";
  private static final String RETIRE_PENDING = "retired_pages.pending";
  private static final String UNCORRECTED = "ecc.errors.uncorrected.volatile.total";

  /** A driver that lacks one of these refuses the whole query. */
  static final List<String> OPTIONAL =
      List.of(MIG, ACTION, REMAP_FAILED, REMAP_PENDING, RETIRE_PENDING, UNCORRECTED);

  private static final List<String> BASIC =
      List.of("index", "uuid", "memory.total", "memory.used", "utilization.gpu", "compute_mode");

  private static final String RESET = "; reset it with 'nvidia-smi -r'";

  /** The name comes last, as it is free text. */
  static List<String> fieldsWith(List<String> optional) {
    return Stream.of(BASIC, optional, List.of("name")).flatMap(List::stream).toList();
  }

  static String model(String name) {
    return name.replaceAll("[^\\w.]+", " ").strip().replace(' ', '-');
  }

  /** Empty if this line is a message, or the driver cannot even identify the GPU. */
  Optional<GpuDevice> device() {
    String index = value("index");
    String uuid = isUnsupported(value("uuid")) ? index : value("uuid");
    if (SmiAnswer.number(index) == null || !uuid.matches("[\\w-]+")) {
      return Optional.empty();
    }
    GpuDevice.Figures figures =
        new GpuDevice.Figures(
            SmiAnswer.number(value("memory.total")),
            SmiAnswer.number(value("memory.used")),
            SmiAnswer.number(value("utilization.gpu")));
    return Optional.of(
        new GpuDevice(
            index, uuid, model(value("name")), kind(), figures, asked().or(this::limited)));
  }

  private static boolean isUnsupported(String value) {
    return value.matches("\\[?(N/A|Not Supported)]?");
  }

  private Kind kind() {
    if (value(MIG).equals("Enabled")) {
      return Kind.SPLIT;
    }
    return value("compute_mode").startsWith("Exclusive") ? Kind.EXCLUSIVE : Kind.PLAIN;
  }

  /** The faults for which the driver itself asks for a remedy. */
  private Optional<GpuFault> asked() {
    String action = value(ACTION);
    if (values.contains("[GPU is lost]")) {
      return Optional.of(GpuFault.fatal("it has fallen off the bus; reboot the machine"));
    } else if (action.endsWith("Reboot")) {
      return Optional.of(GpuFault.fatal("the driver asks for a reboot of the machine"));
    } else if (values.contains("[GPU requires reset]") || action.matches("(GPU )?Reset")) {
      return Optional.of(GpuFault.fatal("the driver asks for a reset" + RESET));
    }
    // After Drain P2P and Drain and Reset, running work may finish.
    return Optional.of(action)
        .filter(_ -> action.matches("\\w[\\w ]*") && !isUnsupported(action))
        .filter(_ -> !action.equals("None") && !action.contains("Error"))
        .map(_ -> GpuFault.forNewTasks("the driver asks for the recovery action " + action));
  }

  private Optional<GpuFault> limited() {
    String reason;
    if (isSet(REMAP_FAILED)) {
      reason = "it has failed to remap faulty memory; have it replaced";
    } else if (isSet(REMAP_PENDING) || isSet(RETIRE_PENDING)) {
      reason = "faulty memory is still in use" + RESET;
    } else if (isSet(UNCORRECTED)) {
      reason = "it has had uncorrectable ECC errors" + RESET;
    } else if (value("memory.used").equals("[Unknown Error]")) {
      reason = "the driver cannot read its memory" + RESET;
    } else if (value("compute_mode").equals("Prohibited")) {
      reason = "its compute mode is Prohibited; allow work with 'nvidia-smi -c DEFAULT'";
    } else {
      return Optional.empty();
    }
    return Optional.of(GpuFault.forNewTasks(reason));
  }

  /** Drivers print flags as words or as numbers. */
  private boolean isSet(String field) {
    return value(field).matches("Yes|[1-9]\\d*");
  }

  private String value(String field) {
    int column = fields.indexOf(field);
    return column < 0 ? "" : values.get(column);
  }
}
