package io.skep.domain.access.caller;

/// The built-in roles, each of which allows a whole group of API operations.
public enum Role {
  /// Search, and see instances with their variables.
  LOOK,
  /// What workers and applications do: start instances, work on jobs and tasks, send messages. It
  /// does not include [#LOOK].
  WORK,
  /// Deploy, repair and cancel; all of the above.
  OPERATE,
  /// Change the cluster itself; all of the above.
  ADMINISTER;

  /// Whether this role allows everything that the other role allows.
  public boolean includes(Role other) {
    return this == other || (this.compareTo(OPERATE) >= 0 && other.compareTo(this) < 0);
  }
}
