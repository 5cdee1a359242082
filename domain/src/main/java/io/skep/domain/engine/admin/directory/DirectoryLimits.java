package io.skep.domain.engine.admin.directory;

/// How large a directory and its entries may be. Every gateway has all of it in memory, and gets it
/// in one message.
///
/// The engine decides by them: other values need a new logic version.
public final class DirectoryLimits {
  /// Identities, members and authorizations together.
  public static final int MAX_ENTRIES = 40_000;

  /// Of all entries as they are sent.
  public static final int MAX_BYTES = 3 << 20;

  /// Characters of an id, a name or an email address.
  public static final int MAX_NAME_LENGTH = 256;

  /// Characters of a description, a claim's name or value, or a resource id.
  public static final int MAX_TEXT_LENGTH = 2_048;

  private DirectoryLimits() {}
}
