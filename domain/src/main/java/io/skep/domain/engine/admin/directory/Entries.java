package io.skep.domain.engine.admin.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Member;
import io.skep.domain.encoding.RecordForm;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/// Computes the sizes and marks of directory entries. A mark is a hash by which the state remembers
/// that a configuration has listed an entry.
final class Entries {
  private static final RecordForm<DirectoryContent> FORM = RecordForm.of(DirectoryContent.class);

  private Entries() {}

  /// The bytes that an entry adds to the encoded directory, or a few more.
  static int bytes(DirectoryEntry entry) {
    return switch (entry) {
      case Identity identity ->
          FORM.toBytes(
                  new DirectoryContent(
                      List.of(identity.withKey(Long.MAX_VALUE)), List.of(), List.of()))
              .length;
      case Member member -> encoded(member).length;
      case Authorization authorization -> encoded(authorization.withKey(Long.MAX_VALUE)).length;
    };
  }

  /// The order in which entries were deleted with
  /// [io.skep.domain.engine.Replayed#UNPAGED_DIRECTORY].
  static Comparator<DirectoryEntry> formerOrder() {
    return Comparator.comparing(
        entry ->
            switch (entry) {
              case Identity identity -> "i" + identity.type().number() + ":" + identity.id();
              case Member(var holderType, String holderId, var memberType, String memberId) ->
                  "a%s:%s:%s:%s:%s"
                      .formatted(
                          holderType.number(),
                          holderId.length(),
                          holderId,
                          memberType.number(),
                          memberId);
              case Authorization given -> "b" + HexFormat.of().toHexDigits(given.key());
            });
  }

  /// The mark of an entry, which does not depend on its key.
  static long mark(DirectoryEntry entry) {
    return switch (entry) {
      case Identity identity -> markOf(identity);
      case Member member -> hash(2, encoded(member));
      case Authorization authorization -> hash(3, encoded(authorization.withKey(0)));
    };
  }

  /// An identity's mark depends only on its type and ID.
  private static long markOf(Identity identity) {
    return hash(1, (identity.type().number() + ":" + identity.id()).getBytes(UTF_8));
  }

  private static byte[] encoded(Member member) {
    return RecordForm.of(Member.class).toBytes(member);
  }

  private static byte[] encoded(Authorization authorization) {
    return RecordForm.of(Authorization.class).toBytes(authorization);
  }

  /// FNV-1a. Marks are stored, so this function must never change.
  private static long hash(int kind, byte[] bytes) {
    long hash = (0xcbf29ce484222325L ^ kind) * 0x100000001b3L;
    for (byte each : bytes) hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
    return hash;
  }
}
