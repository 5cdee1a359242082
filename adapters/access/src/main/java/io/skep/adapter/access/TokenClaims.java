package io.skep.adapter.access;

import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.caller.EffectiveRights;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Directory;
import io.skep.domain.engine.Tenants;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads what the claims of one provider say of a caller.
final class TokenClaims {
  /// They differ from token to token, and say nothing of who it is.
  private static final Set<String> PASSING =
      Set.of("exp", "iat", "nbf", "jti", "nonce", "at_hash", "c_hash", "uti");

  private static final List<ClaimPath> OTHER_NAMES =
      Stream.of("sub", "client_id", "azp").map(ClaimPath::parse).toList();
  private static final ClaimPath SUBJECT = ClaimPath.parse("sub");
  private static final ClaimPath DISPLAY_NAME = ClaimPath.parse("name");
  private static final ClaimPath EMAIL = ClaimPath.parse("email");

  private final IdentityProvider provider;
  private final Claims paths;

  TokenClaims(IdentityProvider provider) {
    this.provider = provider;
    paths = provider.claims();
  }

  IdentityProvider provider() {
    return provider;
  }

  /// @throws IllegalArgumentException if the claims name no principal, because records must show
  ///   who made a change. The message is worded to follow "but: "
  Principal principal(Map<String, Object> claims) {
    return principal(claims, paths.clientId());
  }

  /// The same for a person in a browser, whose token names the console as its client.
  Principal user(Map<String, Object> claims) {
    return principal(claims, null);
  }

  private Principal principal(Map<String, Object> claims, @Nullable ClaimPath clientId) {
    String user = text(claims, paths.name());
    String client = text(claims, clientId);
    // Else all people who use the command line would be one and the same client.
    boolean isPerson =
        paths.prefersName() || (client.equals(paths.cliClientId()) && !user.equals(client));
    boolean isClient = !client.isEmpty() && (user.isEmpty() || !isPerson);
    String name = isClient ? client : user;
    for (ClaimPath other : otherNames()) if (name.isEmpty()) name = text(claims, other);
    if (name.isEmpty()) {
      List<String> tried =
          Stream.concat(Stream.of(paths.name(), clientId), otherNames().stream())
              .filter(Objects::nonNull)
              .map(path -> "'" + path + "'")
              .distinct()
              .toList();
      throw new IllegalArgumentException(
          "it has no identity in %s (%s)"
              .formatted(
                  String.join(", ", tried),
                  provider.hasSkepsDefaults()
                      ? "skep.access.oidc.nameClaim"
                      : "username-claim, client-id-claim"));
    }
    var lasting = new LinkedHashMap<>(claims);
    lasting.keySet().removeAll(PASSING);
    return new Principal(name, isClient, provider.issuerName(), lasting, "");
  }

  /// The same with only the subject, the markers of a group overage, and the claims that the
  /// configuration or a mapping rule uses.
  Principal narrowed(Principal principal, Directory directory) {
    List<ClaimPath> used =
        Stream.concat(
                Stream.of(
                    paths.name(),
                    SUBJECT,
                    DISPLAY_NAME,
                    EMAIL,
                    paths.groups(),
                    paths.roles(),
                    paths.tenants()),
                directory.claimNames().stream().map(ClaimPath::parseOrNull))
            .filter(Objects::nonNull)
            .toList();
    var claims = new LinkedHashMap<>(principal.claims());
    claims
        .keySet()
        .removeIf(
            claim ->
                !GroupOverage.MARKERS.contains(claim)
                    && used.stream().noneMatch(path -> path.looksAt(claim)));
    return new Principal(principal.name(), principal.isClient(), principal.issuer(), claims, "");
  }

  /// Of every token, and those that this one names. Providers have roles for other programs, too.
  Set<Role> roles(Map<String, Object> claims) {
    var roles = EnumSet.noneOf(Role.class);
    roles.addAll(provider.roles());
    words(claims, paths.roles()).stream()
        .map(User::role)
        .filter(Objects::nonNull)
        .forEach(roles::add);
    return roles;
  }

  /// Empty for none.
  List<String> tenants(Map<String, Object> claims) {
    List<String> named = words(claims, paths.tenants());
    return named.isEmpty() && provider.hasSkepsDefaults() ? List.of(Tenants.DEFAULT) : named;
  }

  /// `null` if the provider's tokens do not tell.
  @Nullable List<String> groups(Map<String, Object> claims) {
    ClaimPath path = paths.groups();
    return path == null ? null : path.values(claims).stream().filter(id -> !id.isBlank()).toList();
  }

  /// Returns what the principal's token says about the rights of its owner.
  EffectiveRights.Token token(Principal principal) {
    Map<String, Object> claims = principal.claims();
    return new EffectiveRights.Token(
        principal,
        roles(claims),
        tenants(claims),
        groups(claims),
        displayName(claims),
        email(claims));
  }

  static String displayName(Map<String, Object> claims) {
    return text(claims, DISPLAY_NAME);
  }

  static String email(Map<String, Object> claims) {
    return text(claims, EMAIL);
  }

  private List<ClaimPath> otherNames() {
    return provider.hasSkepsDefaults() ? OTHER_NAMES : List.of();
  }

  /// The first value, which may have spaces; empty if there is none.
  private static String text(Map<String, Object> claims, @Nullable ClaimPath path) {
    Object value = path == null ? null : path.find(claims);
    if (value instanceof List<?> list && !list.isEmpty() && list.getFirst() != null)
      value = list.getFirst().toString();
    return value instanceof String text ? text.strip() : "";
  }

  /// One text, several, or several in one, separated by spaces.
  private static List<String> words(Map<String, Object> claims, @Nullable ClaimPath path) {
    Object value = path == null ? null : path.find(claims);
    if (value instanceof String text)
      return text.isBlank() ? List.of() : List.of(text.strip().split(" +", -1));
    if (value instanceof List<?> list) return list.stream().map(String::valueOf).toList();
    return List.of();
  }
}
