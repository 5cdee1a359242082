package io.skep.cli.rollout;

import io.skep.api.model.Release;
import io.skep.cli.connection.Server;
import picocli.CommandLine.Parameters;

/// The argument that names a release.
final class ReleaseArgument {
  @Parameters(
      paramLabel = "KEY",
      description = "Key of the release, which is that of its deployment")
  private long key;

  /// @param rest empty, or beginning with `/`
  String path(String rest) {
    return "/releases/" + key + rest;
  }

  Release status(Server server) {
    return new Release(server.get(path("")));
  }
}
