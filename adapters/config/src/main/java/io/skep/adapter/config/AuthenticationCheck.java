package io.skep.adapter.config;

import static io.skep.adapter.config.keys.access.AuthenticationKeys.AUDIENCES;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.AUTHORIZATIONS;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.ISSUER;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.KEYS;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.METHOD;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.NAME_CLAIM;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.OF_PROVIDER;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.OIDC;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.PROVIDERS;
import static io.skep.adapter.config.keys.access.AuthenticationKeys.UNPROTECTED;

import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.InitialEntries;
import io.skep.adapter.config.keys.access.InitialKeys;
import io.skep.adapter.config.keys.access.ProviderConfiguration;
import io.skep.adapter.config.keys.access.ProviderSettings;
import io.skep.adapter.config.keys.access.SignInKeys;
import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.source.Sources;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ensures that a configuration that protects Camunda's API does not leave Skep's API open, and
/// reports authentication keys that have no effect.
final class AuthenticationCheck {
  private static final String OPEN =
      "To allow unauthenticated access to the API, set %s to true".formatted(UNPROTECTED.name());

  /// The profiles with which versions before 8.8 protect the REST API. Excludes `auth`, which
  /// Camunda Process Test sets for the logins of Operate and Tasklist.
  private static final List<String> PROFILES = List.of("identity-auth", "sso-auth", "ldap-auth");

  private final Configuration configuration;
  private final Sources sources;
  private final List<String> problems;
  private final Set<String> warnings;

  /// @param problems takes what stops the start
  /// @param warnings takes what has no effect
  AuthenticationCheck(
      Configuration configuration, Sources sources, List<String> problems, Set<String> warnings) {
    this.configuration = configuration;
    this.sources = sources;
    this.problems = problems;
    this.warnings = warnings;
  }

  /// What asks for authentication, and its origin.
  Optional<String> demand() {
    Boolean isUnprotected = configuration.of(UNPROTECTED);
    if (Boolean.TRUE.equals(isUnprotected)) return Optional.empty();
    if (method().equals("basic") || method().equals("oidc")) return Optional.of(named(METHOD));
    if (isUnprotected != null) return Optional.of(named(UNPROTECTED));
    if (configuration.of(AUTHORIZATIONS, false)) return Optional.of(named(AUTHORIZATIONS));
    if (method().equals("none")) return Optional.empty();
    // Camunda protects its API by default, so who sets up users or a provider relies on that.
    return profile()
        .or(
            () ->
                below(
                        InitialKeys.USERS.name(),
                        InitialKeys.TENANTS.name(),
                        InitialKeys.AUTHORIZATIONS.name(),
                        OIDC,
                        PROVIDERS.name())
                    .map(setting -> "%s (%s)".formatted(setting.name(), setting.origin()))
                    .findFirst());
  }

  /// Checks a configuration in which nothing asks for authentication.
  void unprotected() {
    String note = "Camunda's authentication keys do not protect the API";
    ignoreProviders(note);
    below(InitialKeys.PREFIX).forEach(setting -> ignore(setting, note));
    if (!method().equals("none")) ignore(METHOD, note);
    if (hasUsers() || hasIssuer()) {
      ignore(UNPROTECTED, "Authentication is required by skep.access.*");
    } else if (configuration.of(AUTHORIZATIONS, false)) {
      problems.add(
          "%s is true, which needs a protected API, but %s allows unauthenticated access. Set one of them to false"
              .formatted(named(AUTHORIZATIONS), named(UNPROTECTED)));
    }
  }

  /// Checks a configuration that has taken on what [#demand] gave.
  void protectedBy(String demand) {
    var initial = new InitialEntries(configuration);
    initial.problems().forEach(this::refuseEntry);
    // Camunda's examples have such a user, and earlier versions did not make it.
    if (initial.passwords().entrySet().stream()
        .anyMatch(user -> user.getKey().equals(user.getValue())))
      warnings.add(
          "%s has a user whose password is easily guessed. If the user was already created, also change or delete it in the console"
              .formatted(InitialKeys.USERS.name()));
    if (method().equals("oidc")) tokens(demand);
    else passwords(demand);
  }

  private void refuseEntry(String entry, String problem) {
    List<Setting> settings = below(entry + ".").toList();
    String names = settings.stream().map(Setting::name).collect(Collectors.joining(", "));
    problems.add(
        "%s. The entry has %s (%s)".formatted(problem, names, settings.getFirst().origin()));
  }

  private void passwords(String demand) {
    ignoreProviders("The method is not oidc");
    if (hasUsers() || hasIssuer()) return;
    boolean meansTokens =
        profile().isPresent() || below(OIDC, PROVIDERS.name()).findAny().isPresent();
    // The directory may have its users from an earlier start, or from another member.
    boolean meansPasswords =
        method().equals("basic") || !configuration.entries(InitialKeys.USERS).isEmpty();
    if (!method().equals("none") && (meansPasswords || !meansTokens)) return;
    problems.add(
        "Set %s to basic or oidc, or else set %s or %s, because %s requires authentication. %s"
            .formatted(
                METHOD.name(), AccessKeys.USERS.name(), AccessKeys.ISSUER.name(), demand, OPEN));
  }

  private void tokens(String demand) {
    below(InitialKeys.USERS.name())
        .forEach(
            setting ->
                ignore(setting, "With the method oidc, the identity provider manages the users"));
    List<ProviderConfiguration> providers = ProviderConfiguration.all(configuration);
    if (providers.isEmpty()) {
      problems.add(
          "Set %s or %s, because %s requires tokens. %s"
              .formatted(ISSUER.name(), AccessKeys.ISSUER.name(), demand, OPEN));
    } else if (!providers.getFirst().isPlain()) {
      below(OIDC)
          .forEach(setting -> ignore(setting, "Each provider is configured with its own keys"));
    }
    for (ProviderConfiguration provider : providers) {
      if (provider.isPlain()) plain(provider);
      else if (!provider.hasAddress())
        problems.add("Set %s or %s".formatted(provider.name(ISSUER), provider.name(KEYS)));
    }
  }

  private void plain(ProviderConfiguration provider) {
    if (hasIssuer()) {
      ignoreShadowed("Token authentication is configured with skep.access.oidc.*");
      return;
    }
    overruled(KEYS, AccessKeys.KEYS);
    overruled(AUDIENCES, AccessKeys.AUDIENCE);
    overruled(NAME_CLAIM, AccessKeys.NAME_CLAIM);
    if (new ProviderSettings(provider).hasSkepsDefaults()
        && !configuration.isSet(AccessKeys.ROLES)) {
      warnings.add(
          "With authorizations off each token has the role work. To give tokens all permissions, as Camunda does, set %s to administer; to keep the current behavior, set it to work"
              .formatted(AccessKeys.ROLES.name()));
    }
  }

  private void overruled(Key<?> camundas, Key<?> skeps) {
    if (configuration.isSet(skeps)) ignore(camundas, skeps.name() + " overrides it");
  }

  private void ignoreProviders(String note) {
    if (hasIssuer()) ignoreShadowed(note);
    else below(OIDC).forEach(setting -> ignore(setting, note));
    below(PROVIDERS.name()).forEach(setting -> ignore(setting, note));
  }

  private void ignoreShadowed(String note) {
    for (Key<?> key : List.of(ISSUER, KEYS, AUDIENCES, NAME_CLAIM)) ignore(key, note);
  }

  private void ignore(Key<?> key, String note) {
    if (!configuration.isSet(key)) return;
    warnings.add(
        "%s has no effect: %s (%s)".formatted(key.name(), note, configuration.source(key)));
  }

  private void ignore(Setting setting, String note) {
    warnings.add("%s has no effect: %s (%s)".formatted(setting.name(), note, setting.origin()));
  }

  private Stream<Setting> below(String... names) {
    List<String> prefixes = Stream.of(names).map(Paths::ofName).toList();
    return sources.all().stream()
        .flatMap(List::stream)
        .filter(setting -> prefixes.stream().anyMatch(setting.path()::startsWith))
        .filter(setting -> !setting.value().isBlank() && !isDefault(setting));
  }

  /// As in what `skep config` prints. That asks for nothing.
  private static boolean isDefault(Setting setting) {
    return Stream.concat(OF_PROVIDER.stream(), SignInKeys.ALL.stream())
        .anyMatch(
            key ->
                setting.value().equals(key.defaultText())
                    && setting.path().equals(Paths.ofName(key.name())));
  }

  private Optional<String> profile() {
    return PROFILES.stream()
        .filter(sources.profiles()::contains)
        .map("the profile "::concat)
        .findFirst();
  }

  private String named(Key<?> key) {
    return "%s (%s)".formatted(key.name(), configuration.source(key));
  }

  private String method() {
    return configuration.of(METHOD, "");
  }

  private boolean hasUsers() {
    return configuration.of(AccessKeys.USERS) != null;
  }

  private boolean hasIssuer() {
    return AccessKeys.hasIssuer(configuration);
  }
}
