package io.skep.e2e;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A disk of a broker that can be made to fail: see [DiskFaultAgent].
final class DiskFault {
  private final Path trigger;
  private final Path agent;
  private final String where;

  /// @param directory gets the agent and the files by which it is told
  /// @param where a part of the paths of the files that can be made to fail
  DiskFault(Path directory, String where) throws IOException {
    Files.createDirectories(directory);
    this.trigger = directory.resolve("disk-fault").toAbsolutePath();
    this.agent = directory.resolve("disk-fault.jar").toAbsolutePath();
    this.where = where;
    AgentJar.write(DiskFaultAgent.class, agent);
  }

  /// To be called before it is started.
  SkepProcess under(SkepProcess skep) {
    return skep.with("JAVA_OPTS", "-javaagent:%s=%s,%s".formatted(agent, trigger, where));
  }

  void failSyncs() throws IOException {
    Files.createFile(file("force"));
  }

  void failWrites() throws IOException {
    Files.createFile(file("write"));
  }

  /// Syncs do not return before [#heal].
  void hangSyncs() throws IOException {
    Files.createFile(file("hang"));
  }

  /// The disk is well again, by itself.
  void heal() throws IOException {
    Files.deleteIfExists(file("hang"));
    Files.deleteIfExists(file("force"));
    Files.deleteIfExists(file("write"));
  }

  private Path file(String operation) {
    return trigger.resolveSibling(trigger.getFileName() + "." + operation);
  }
}
