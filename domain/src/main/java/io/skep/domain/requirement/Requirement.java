package io.skep.domain.requirement;

import io.skep.domain.search.Wildcards;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A security setting that protects a cluster only if every node has it.
///
/// @param pattern the variable name pattern of a mask, see [Wildcards]; empty for the other kinds
public record Requirement(Kind kind, String pattern) implements Comparable<Requirement> {
  private static final Comparator<Requirement> ORDER =
      Comparator.comparing(Requirement::kind).thenComparing(Requirement::pattern);

  /// The settings that nodes compare.
  public enum Kind {
    AUTHENTICATION(
        "authentication",
        "skep.access.users, skep.access.oidc.issuer or camunda.security.authentication.method"),
    AUTHORIZATIONS("authorizations", "camunda.security.authorizations.enabled"),
    MULTI_TENANCY("multiTenancy", "zeebe.gateway.multiTenancy.enabled"),
    MASKS("masks", "skep.personalData.variables"),
    OVERWRITE("overwrite", "skep.personalData.overwrite");

    private final String id;
    private final String keys;

    Kind(String id, String keys) {
      this.id = id;
      this.keys = keys;
    }

    /// The name in the configuration, between nodes and on disk.
    public String id() {
      return id;
    }

    /// The configuration keys that turn it on, for messages.
    String keys() {
      return keys;
    }

    /// Returns the kind with this ID, ignoring case, or `null` if this release has none.
    public static @Nullable Kind of(String id) {
      for (Kind kind : values()) if (kind.id.equalsIgnoreCase(id)) return kind;
      return null;
    }
  }

  /// A guard that is either on or off.
  public static Requirement of(Kind kind) {
    return new Requirement(kind, "");
  }

  /// The mask for the variables that match a pattern.
  public static Requirement mask(String pattern) {
    return new Requirement(Kind.MASKS, pattern);
  }

  /// Whether this guard certainly protects everything that the other one does.
  boolean covers(Requirement other) {
    if (equals(other)) return true;
    if (kind != Kind.MASKS || other.kind != Kind.MASKS || other.pattern.contains("\\"))
      return false;
    // The other pattern is matched as text, so only a `*` may stand for one of its wildcards.
    boolean isName = !other.pattern.contains("*") && !other.pattern.contains("?");
    boolean hasOnlyStars = !pattern.contains("?") && !pattern.contains("\\");
    return (isName || hasOnlyStars) && Wildcards.matches(pattern, other.pattern);
  }

  @Override
  public int compareTo(Requirement other) {
    return ORDER.compare(this, other);
  }

  public static List<Requirement> sorted(Collection<Requirement> guards) {
    return List.copyOf(new TreeSet<>(guards));
  }
}
