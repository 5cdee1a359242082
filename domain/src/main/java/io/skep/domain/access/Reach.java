package io.skep.domain.access;

import java.util.HashSet;
import java.util.Set;

/// The resources on which a caller has a [Permit].
///
/// @param isAll whether it holds on every resource, also on future ones
/// @param ids empty if it holds on all
public record Reach(boolean isAll, Set<String> ids) {
  /// The resource id that stands for all.
  public static final String WILDCARD = "*";

  public static final Reach ALL = new Reach(true, Set.of());
  public static final Reach NONE = new Reach(false, Set.of());

  public Reach {
    ids = isAll ? Set.of() : Set.copyOf(ids);
  }

  public boolean has(String id) {
    return isAll || ids.contains(id);
  }

  public boolean isEmpty() {
    return !isAll && ids.isEmpty();
  }

  /// Returns the union of both.
  public Reach or(Reach other) {
    if (isAll || other.isEmpty()) return this;
    if (other.isAll || isEmpty()) return other;
    var both = new HashSet<>(ids);
    both.addAll(other.ids);
    return new Reach(false, both);
  }
}
