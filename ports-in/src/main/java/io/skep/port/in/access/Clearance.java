package io.skep.port.in.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.util.Locale;

/// Which of the four [Role]s allow an [Operation], on all resources.
public enum Clearance {
  /// Needs no credentials. For operations that reveal nothing about processes.
  OPEN,
  /// Admits every authenticated caller, regardless of roles.
  IDENTIFIED,
  LOOK,
  WORK,
  /// For data that both users and workers read.
  LOOK_OR_WORK,
  OPERATE,
  ADMINISTER;

  /// Whether the caller has a role that allows the operation on all resources, regardless of its
  /// authorizations. Authentication alone is not enough.
  public boolean isHeldBy(Caller caller) {
    return switch (this) {
      case LOOK -> caller.may(Role.LOOK);
      case WORK -> caller.may(Role.WORK);
      case LOOK_OR_WORK -> caller.may(Role.LOOK) || caller.may(Role.WORK);
      case OPERATE -> caller.may(Role.OPERATE);
      case OPEN, IDENTIFIED, ADMINISTER -> caller.may(Role.ADMINISTER);
    };
  }

  /// Whether every known caller is admitted.
  public boolean needsNoRole() {
    return this == OPEN || this == IDENTIFIED;
  }

  /// The roles as the configuration names them, such as `look or work`.
  public String roles() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
