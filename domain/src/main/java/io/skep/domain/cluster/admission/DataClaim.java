package io.skep.domain.cluster.admission;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/// What a broker tells all members of data directories.
///
/// @param id tells its own one from any other that a broker of its number had or will have
/// @param admitted whether what it votes and acknowledges rests on that directory; `false` while it
///   is new or one of its replicas has not caught up
/// @param seen the directories of the other brokers that it has known to be admitted, by node id
public record DataClaim(UUID id, boolean admitted, Map<Integer, UUID> seen) {
  private static final long VERSION_BITS = 0xF000;
  private static final int FIRST_VERSION = 8;
  private static final long VARIANT_BITS = 0b111L << 61;

  /// A random UUID has the variant `10x`.
  private static final long RESTORED_VARIANT = 0b111L << 61;

  private static final long POINT_BITS = 0xFFFF_FFFFL;

  public DataClaim {
    seen = Collections.unmodifiableMap(new TreeMap<>(seen));
  }

  /// Turns a random id into that of a broker's first directory in a history, by founding or by a
  /// restore. The mark is the UUID's version, because older releases store and relay ids unchanged
  /// but cannot skip a new field of a claim.
  public static UUID asFirst(UUID id) {
    long high = (id.getMostSignificantBits() & ~VERSION_BITS) | (FIRST_VERSION << 12);
    return new UUID(high, id.getLeastSignificantBits());
  }

  /// Like [#asFirst], for a restored directory. The ID also carries the restore point in its last
  /// 32 bits, and says so by the UUID's variant.
  ///
  /// @param point a fingerprint that is equal on all brokers that have restored the same entries
  public static UUID asRestored(UUID id, int point) {
    long random = id.getLeastSignificantBits() & ~(VARIANT_BITS | POINT_BITS);
    long low = RESTORED_VARIANT | random | Integer.toUnsignedLong(point);
    return asFirst(new UUID(id.getMostSignificantBits(), low));
  }

  /// Whether both directories have an ID from [#asRestored], with different restore points.
  public boolean hasOtherRestorePointThan(DataClaim other) {
    long difference = id.getLeastSignificantBits() ^ other.id.getLeastSignificantBits();
    return isRestored() && other.isRestored() && (difference & POINT_BITS) != 0;
  }

  private boolean isRestored() {
    return isFirst() && (id.getLeastSignificantBits() & VARIANT_BITS) == RESTORED_VARIANT;
  }

  /// Whether the directory has an id from [#asFirst].
  public boolean isFirst() {
    return id.version() == FIRST_VERSION;
  }

  /// The directories that the broker of this claim remembers once it has heard others.
  ///
  /// @param nodeId its own
  /// @param claims of the others, by node id
  public Map<Integer, UUID> seenAfter(int nodeId, Map<Integer, DataClaim> claims) {
    var after = new TreeMap<>(seen);
    claims.forEach(
        (other, claim) -> {
          if (claim.admitted) after.put(other, claim.id);
        });
    // What was missed while this one was down, but only that: a broker's own word is newer.
    for (DataClaim claim : claims.values()) claim.seen.forEach(after::putIfAbsent);
    after.remove(nodeId);
    return after;
  }
}
