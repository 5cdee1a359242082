package io.skep.domain.directory;

import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import java.util.List;

/// Estimates the heap that entries take in a [Directory]. The engine limits the directory and
/// divides it into pages by these numbers: other values need a new logic version.
public final class EntrySize {
  /// The record, and its places in the indexes.
  private static final int ENTRY_BYTES = 56;

  /// A string and the header of its array, with the average padding.
  private static final int TEXT_BYTES = 44;

  /// The engine's index of group names.
  private static final int GROUP_BYTES = 104;

  private static final int LIST_BYTES = 56;

  private EntrySize() {}

  /// The bytes of one entry, whatever its key.
  public static int of(DirectoryEntry entry) {
    return ENTRY_BYTES
        + switch (entry) {
          case User(_, String id, String name, String email, String hash) ->
              of(id) + of(name) + of(email) + of(hash);
          case Group(_, String id, String name, String text) ->
              GROUP_BYTES + of(id) + of(name) + of(text);
          case Role(_, String id, String name, String text) -> of(id) + of(name) + of(text);
          case Tenant(_, String id, String name, String text) -> of(id) + of(name) + of(text);
          case MappingRule(_, String id, String name, String claim, String value) ->
              of(id) + of(name) + of(claim) + of(value);
          case Member member -> of(member.holderId()) + of(member.memberId());
          case Authorization given ->
              LIST_BYTES
                  + 4 * given.permissions().size()
                  + of(given.ownerId())
                  + of(given.resourceId());
        };
  }

  /// The bytes of several entries.
  public static long of(List<? extends DirectoryEntry> entries) {
    long bytes = 0;
    for (DirectoryEntry entry : entries) bytes += of(entry);
    return bytes;
  }

  private static int of(String text) {
    for (int i = 0; i < text.length(); i++)
      if (text.charAt(i) > 0xFF) return TEXT_BYTES + 2 * text.length();
    return TEXT_BYTES + text.length();
  }
}
