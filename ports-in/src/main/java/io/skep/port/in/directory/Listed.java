package io.skep.port.in.directory;

/// An entry of the identity data as clients see it, with its source.
public record Listed<T>(T entry, Source source) {
  /// Where an entry comes from. Only entries from the directory can be changed.
  public enum Source {
    DIRECTORY,
    /// The users file defines the user, or gives the user the role.
    FILE,
    /// A tenant that was never created, but that has deployments or is assigned to the caller.
    IN_USE
  }
}
