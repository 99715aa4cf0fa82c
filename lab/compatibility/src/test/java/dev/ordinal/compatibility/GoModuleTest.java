package dev.ordinal.compatibility;

import dev.ordinal.testbed.Program;
import org.junit.jupiter.api.Test;

class GoModuleTest {
  @Test
  void itsTestsWithoutAStorePass() throws Exception {
    Go.require();
    Program.run(0, Go.of(Go.MODULE, "go", "test", "./..."));
  }
}
