package io.skep.domain.cluster.gossip;

import io.skep.domain.cluster.Address;
import java.util.Arrays;
import java.util.Objects;

/// What is known of a member: its own word, and what others believe.
///
/// @param id tells it from all others
/// @param address where it listens, or `null` if it does not and only connects to others
/// @param incarnation grows with each change that the member makes to its own record, across
///   restarts
/// @param profile what the member says of itself, not to be written to. Members hand it on unread,
///   so that a newer version can say more than an older one in between understands
/// @param extension more of the same, or empty. Releases before 0.4 drop it when they pass the
///   record on, so it may arrive later, from the member itself
public record Member(
    String id,
    Address address,
    long incarnation,
    MemberStatus status,
    byte[] profile,
    byte[] extension) {

  /// A record without an extension.
  public Member(String id, Address address, long incarnation, MemberStatus status, byte[] profile) {
    this(id, address, incarnation, status, profile, new byte[0]);
  }

  /// Whether this is the same record as the other, with the extension that the other has lost.
  boolean completes(Member other) {
    return incarnation == other.incarnation
        && status == other.status
        && extension.length > 0
        && other.extension.length == 0;
  }

  /// Whether this is news to somebody who has the other.
  boolean supersedes(Member other) {
    if (other == null) return true;
    if (incarnation != other.incarnation) return incarnation > other.incarnation;
    return status.compareTo(other.status) > 0;
  }

  /// Whether both have the same id and incarnation, but not the same address or profile. This
  /// happens if a member restarts with its clock behind and reaches an incarnation that it had
  /// before. Neither record supersedes the other, so the member has to raise its incarnation.
  boolean conflictsWith(Member other) {
    return id.equals(other.id)
        && incarnation == other.incarnation
        && !(Objects.equals(address, other.address)
            && Arrays.equals(profile, other.profile)
            && hasSameExtensionAs(other));
  }

  private boolean hasSameExtensionAs(Member other) {
    return extension.length == 0
        || other.extension.length == 0
        || Arrays.equals(extension, other.extension);
  }

  Member with(MemberStatus changed) {
    return new Member(id, address, incarnation, changed, profile, extension);
  }

  /// Roughly how much room it takes in a message.
  int bytes() {
    return 48 + id.length() + profile.length + extension.length;
  }
}
