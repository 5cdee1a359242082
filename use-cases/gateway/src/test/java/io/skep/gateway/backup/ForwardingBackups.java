package io.skep.gateway.backup;

import io.skep.port.in.CommandGateway;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.Membership;

/// Creates the package-private [ForwardedBackups] for tests in other packages.
public final class ForwardingBackups {
  private ForwardingBackups() {}

  public static Backups of(CommandGateway gateway, Membership membership) {
    return new ForwardedBackups(gateway, membership);
  }
}
