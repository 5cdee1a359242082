package io.skep.adapter.access;

import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.directory.Directory;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Recognizes a token from which the provider has omitted the groups. Entra ID does that above 200
/// groups, and sends `_claim_names` (OpenID Connect Core 1.0, 5.6.2) or `hasgroups` instead.
final class GroupOverage {
  private static final String GROUPS = "groups";
  private static final String CLAIM_NAMES = "_claim_names";
  private static final String HAS_GROUPS = "hasgroups";

  /// The claims that report an overage.
  static final Set<String> MARKERS = Set.of(CLAIM_NAMES, HAS_GROUPS);

  private GroupOverage() {}

  /// Whether the claims report an overage. Cheap enough for every request.
  static boolean isReported(Map<String, Object> claims) {
    Object hasGroups = claims.get(HAS_GROUPS);
    return (claims.get(CLAIM_NAMES) instanceof Map<?, ?> names && names.containsKey(GROUPS))
        || (hasGroups != null && hasGroups.toString().equals("true"));
  }

  /// Whether the configuration or a mapping rule needs the omitted groups. A session combines the
  /// claims of several tokens, so it can have both a marker and the groups.
  static boolean affectsRights(Map<String, Object> claims, Claims paths, Directory directory) {
    if (claims.containsKey(GROUPS)) return false;
    // Entra ID can also send groups in the claim `roles`.
    if (paths.groups() != null && paths.groups().values(claims).isEmpty()) return true;
    return Stream.concat(
            Stream.of(paths.roles(), paths.tenants()),
            directory.claimNames().stream().map(ClaimPath::parseOrNull))
        .filter(Objects::nonNull)
        .anyMatch(path -> path.looksAt(GROUPS));
  }

  /// Returns the cause and the remedy, for the log and for refusals.
  static String explanation(String name) {
    return "The identity provider has omitted the groups of '%s' from the token, because there are too many (group overage), so permissions of groups do not apply. Configure the provider to send only the groups that are assigned to the application, and sign in again"
        .formatted(name.replaceAll("\\p{Cntrl}", "?"));
  }
}
