package io.skep.gateway.backup;

import io.skep.port.in.CommandGateway;
import io.skep.port.in.backup.Backups;

/// Creates the package-private [ForwardedBackups] for tests in other packages.
public final class ForwardingBackups {
  private ForwardingBackups() {}

  public static Backups of(CommandGateway gateway) {
    return new ForwardedBackups(gateway);
  }
}
