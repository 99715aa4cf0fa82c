package dev.ordinal.node.folder;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The folder of this machine: a picocli mixin. */
public final class NodeDirOption {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "${env:ORDINAL_NODE_DIR:-" + NodeFolder.USUAL + "}",
      description = "The node's folder. Default: ORDINAL_NODE_DIR, or " + NodeFolder.USUAL + ".")
  private Path dir = Path.of(NodeFolder.USUAL);

  public NodeFolder folder() {
    return new NodeFolder(dir);
  }
}
