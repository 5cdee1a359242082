package io.skep.cli.connection;

import io.skep.api.Trust;
import picocli.CommandLine.Option;

/// The option for a server whose certificate the JVM does not trust.
final class TrustOption {
  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "Also trust the certificates in this PEM file, for an https:// address")
  private String file = "";

  Trust trust() {
    return new Trust(file, "--ca");
  }
}
