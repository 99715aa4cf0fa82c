package dev.ordinal.cli.verb;

import dev.ordinal.common.Printable;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file or a pipe of any size that is read again. A pipe is copied to a temporary file while it is
 * read for the first time, so endless wrong input is refused before it fills the disk.
 *
 * @param name what to call it in messages
 * @param first the first reading; only its methods that fill an array may be used
 */
record RereadInput(String name, InputStream first, FileChannel file) implements Closeable {
  /** Opens the file {@code name}, or standard input for {@code -}. */
  static RereadInput open(String name) throws IOException {
    if (name.equals("-")) {
      return copying("standard input", System.in);
    }
    Path path = Path.of(name);
    if (Files.isDirectory(path)) {
      throw new IOException("'%s' is a folder, not a file".formatted(Printable.of(name)));
    }
    if (!Files.isRegularFile(path)) {
      return copying(name, Files.newInputStream(path));
    }
    FileChannel file = FileChannel.open(path);
    return new RereadInput(name, Channels.newInputStream(file), file);
  }

  private static RereadInput copying(String name, InputStream pipe) throws IOException {
    FileChannel file =
        FileChannel.open(
            Files.createTempFile("ordinal-input", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    OutputStream copy = Channels.newOutputStream(file);
    InputStream first =
        new FilterInputStream(pipe) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            copy.write(bytes, offset, Math.max(0, count));
            return count;
          }
        };
    return new RereadInput(name, first, file);
  }

  /** Another reading, after the first has reached the end. */
  InputStream again() throws IOException {
    return Channels.newInputStream(file.position(0));
  }

  @Override
  public void close() throws IOException {
    try (file) {
      first.close();
    }
  }
}
