package dev.ordinal.agent.runtime;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * The image of the container that holds a task's shared namespaces. Its only file is a program that
 * sleeps for ever. The agent builds it, so that no registry is needed.
 */
enum PauseImage {
  X86_64(
      62,
      "b822000000" // mov eax, 34 (pause)
          + "0f05" // syscall
          + "ebf7"), // jmp to the start
  AARCH64(
      183,
      "000080d2010080d2020080d2030080d2" // mov x0, x1, x2 and x3, 0
          + "280980d2" // mov x8, 73 (ppoll)
          + "010000d4" // svc 0
          + "faffff17"); // b to the start

  static final String NAME = "ordinal-pause:1";
  static final String PROGRAM = "/pause";

  private static final short ELF_HEADER_BYTES = 64;
  private static final short SEGMENT_HEADER_BYTES = 56;
  private static final long ADDRESS = 0x40_0000;
  private static final long ALIGNMENT = 0x1_0000;
  private static final int READ_AND_EXECUTE = 5;
  private static final int FILE_MODE = 0b101_101_101;

  private final int machine;
  private final String code;

  PauseImage(int machine, String code) {
    this.machine = machine;
    this.code = code;
  }

  /** The image for an architecture as {@code uname -m} names it; empty: there is none. */
  static Optional<PauseImage> of(String architecture) {
    return switch (architecture) {
      case "x86_64" -> Optional.of(X86_64);
      case "aarch64" -> Optional.of(AARCH64);
      default -> Optional.empty();
    };
  }

  /** The root file system, as {@code docker import} takes it. */
  byte[] archive() {
    TarArchiveEntry entry = new TarArchiveEntry(PROGRAM);
    entry.setMode(FILE_MODE);
    return Archives.of(entry, program());
  }

  /** A static ELF64 executable with one segment, which is the whole file. */
  byte[] program() {
    byte[] instructions = HexFormat.of().parseHex(code);
    int headers = ELF_HEADER_BYTES + SEGMENT_HEADER_BYTES;
    int size = headers + instructions.length;
    ByteBuffer file = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    file.put("\177ELF\2\1\1\0".getBytes(StandardCharsets.US_ASCII)).putLong(0); // e_ident
    file.putShort((short) 2).putShort((short) machine).putInt(1); // executable, machine, version
    file.putLong(ADDRESS + headers); // entry point
    file.putLong(ELF_HEADER_BYTES).putLong(0).putInt(0); // segments, no sections, no flags
    file.putShort(ELF_HEADER_BYTES).putShort(SEGMENT_HEADER_BYTES).putShort((short) 1);
    file.position(ELF_HEADER_BYTES);
    file.putInt(1).putInt(READ_AND_EXECUTE).putLong(0); // loadable, from offset 0
    file.putLong(ADDRESS).putLong(ADDRESS).putLong(size).putLong(size).putLong(ALIGNMENT);
    return file.put(instructions).array();
  }
}
