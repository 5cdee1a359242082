package io.skep.adapter.access;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.EffectiveRights;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.rate.TenantRates;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Authenticates passwords and tokens as configured, and gives their callers what the directory has
/// for them.
@Singleton
public final class ConfiguredAccess implements Access {
  static final String NO_DIRECTORY =
      "Expected users and permissions from partition 1, but they are currently unavailable. Try again";

  /// Claims of more characters are narrowed: a cookie holds 4,096 bytes.
  private static final int MAX_CLAIMS = 1_500;

  private final AccessSettings settings;
  private final DirectoryCopy copy;
  private final Supplier<RequirementStatus> guards;
  private final TenantRates rates;
  private final Users users;
  private final GatewayAudit audit;
  private final @Nullable Passwords passwords;
  private final Providers providers;
  private final RareWarning overages;
  private final CallerCache callers = new CallerCache();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile String lockOut = "";

  @Inject
  ConfiguredAccess(
      AccessSettings settings,
      DirectoryCopy copy,
      Clock clock,
      GatewayAudit audit,
      Membership membership,
      TenantRates rates) {
    this(settings, copy, clock, new HashQueue(), audit, membership::guards, rates);
  }

  public ConfiguredAccess(
      AccessSettings settings, DirectoryCopy copy, Clock clock, GatewayAudit audit) {
    this(settings, copy, clock, new HashQueue(), audit);
  }

  ConfiguredAccess(
      AccessSettings settings,
      DirectoryCopy copy,
      Clock clock,
      HashQueue hashes,
      GatewayAudit audit) {
    this(settings, copy, clock, hashes, audit, () -> RequirementStatus.OK, TenantRates.UNLIMITED);
  }

  private ConfiguredAccess(
      AccessSettings settings,
      DirectoryCopy copy,
      Clock clock,
      HashQueue hashes,
      GatewayAudit audit,
      Supplier<RequirementStatus> guards,
      TenantRates rates) {
    this.rates = rates;
    this.guards = guards;
    this.audit = audit;
    this.settings = settings;
    this.copy = copy;
    users = new Users(settings, copy);
    passwords = settings.hasPasswords() ? new Passwords(users, clock, hashes, audit) : null;
    providers = new Providers(settings.providers(), clock);
    overages = new RareWarning(LoggerFactory.getLogger(GroupOverage.class)::warn, clock);
    copy.onChange(this::changed);
    users.watchFile(this::changed);
  }

  @Override
  public boolean isOpen() {
    return settings.isOpen() && guards.get().isAccepted();
  }

  @Override
  public TenantRates rates() {
    return rates;
  }

  @Override
  public boolean checksAuthorizations() {
    return !isOpen() && settings.hasAuthorizations();
  }

  @Override
  public boolean usesPermissions() {
    return settings.copy().isRequired();
  }

  @Override
  public TenantScope tenants(Caller caller) {
    MaskGuard guard = settings.personal();
    if (guard.personal().isEmpty()) return tenantsOf(caller);
    boolean seesAll =
        caller.may(Role.ADMINISTER) || caller.grants().reach(MaskedVariables.REVEAL).isAll();
    return seesAll
        ? tenantsOf(caller).guarding(guard.allowingOverwrite())
        : tenantsOf(caller).guarding(guard).masking(guard.personal());
  }

  /// An anonymous caller has only the default tenant, even if authentication is not required.
  private TenantScope tenantsOf(Caller caller) {
    if (!settings.isMultiTenant()) return TenantScope.OFF;
    return new TenantScope(
        true, caller.equals(Caller.ANYBODY) ? List.of(Tenants.DEFAULT) : caller.tenants());
  }

  @Override
  public @Nullable List<Caller> callers() {
    return settings.hasPasswords() || settings.isOpen() ? users.ofFile() : null;
  }

  @Override
  public boolean knowsNoneOf(List<String> usernames, List<String> groupIds) {
    Directory directory = copy.last();
    if (settings.isOpen() || !settings.providers().isEmpty() || directory == null) return false;
    return usernames.stream().allMatch(name -> users.lastSeen(directory, name) == null)
        && groupIds.stream().allMatch(id -> directory.find(IdentityType.GROUP, id) == null);
  }

  @Override
  public List<String> challenges() {
    var challenges = new ArrayList<String>();
    if (hasProvider()) challenges.add("Bearer");
    if (passwords != null) challenges.add("Basic realm=\"Skep\", charset=\"UTF-8\"");
    return challenges;
  }

  @Override
  public List<String> issuers() {
    return settings.providers().stream()
        .filter(provider -> provider.issuer() != null)
        .map(provider -> provider.issuerName())
        .toList();
  }

  @Override
  public long providerOutageMs() {
    return providers.all().stream().mapToLong(Tokens::outageMs).max().orElse(0);
  }

  @Override
  public long directoryOutageMs() {
    return copy.outageMs();
  }

  @Override
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  @Override
  public void identify(String authorization, Listener listener) {
    if (isUnavailable(listener)) return;
    check(authorization, retrying(listener, () -> check(authorization, listener)));
  }

  @Override
  public void identify(Principal principal, Listener listener) {
    if (isUnavailable(listener)) return;
    admit(principal, retrying(listener, () -> admit(principal, listener)));
  }

  /// A node admits no caller until the cluster has accepted its guards.
  private boolean isUnavailable(Listener listener) {
    RequirementStatus status = guards.get();
    if (!status.isAccepted())
      listener.undecided(
          status.problem().isEmpty()
              ? "Expected a running broker, but it is still starting"
              : status.problem());
    return !status.isAccepted();
  }

  /// A process can be ready a moment before its first copy arrives. A caller that needs the copy
  /// then waits for one attempt to fetch it.
  private Listener retrying(Listener listener, Runnable retry) {
    if (!copy.awaitsFirstCopy()) return listener;
    return new Listener() {
      @Override
      public void identified(Caller caller) {
        listener.identified(caller);
      }

      @Override
      public void unknown(String reason) {
        listener.unknown(reason);
      }

      @Override
      public void undecided(String reason) {
        if (reason.equals(NO_DIRECTORY)) copy.refresh().thenRun(retry);
        else listener.undecided(reason);
      }
    };
  }

  private void check(String authorization, Listener listener) {
    if (settings.isOpen()) {
      listener.identified(Caller.ANYBODY);
      return;
    }
    if (authorization == null) {
      listener.unknown("Expected a username and password or a token, but the request has neither");
      return;
    }
    int space = authorization.indexOf(' ');
    String kind = authorization.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT);
    String secret = authorization.substring(space + 1).strip();
    if (kind.equals("basic") && passwords != null) passwords.check(secret, asUser(listener));
    else if (kind.equals("bearer") && hasProvider())
      providers.check(secret, principal -> admit(principal, listener), listener);
    else
      listener.unknown(
          "Expected %s, but got '%s'".formatted(accepted(), kind.isEmpty() ? "neither" : kind));
  }

  private void admit(Principal principal, Listener listener) {
    if (!principal.hasPassword()) admitToken(principal, listener);
    else admitAgain(principal, users.lastSeen(principal.name()), listener);
  }

  @Override
  public Principal principalOf(String issuer, Map<String, Object> claims) {
    Tokens tokens = providers.of(issuer);
    if (tokens == null)
      throw new IllegalArgumentException(
          "Expected a provider that is configured, but it is " + issuer);
    Principal principal;
    try {
      principal = tokens.claims().user(claims);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Expected a token from %s, but: %s".formatted(issuer, e.getMessage()), e);
    }
    Directory directory = copy.current();
    boolean isLarge = principal.claims().toString().length() > MAX_CLAIMS;
    return isLarge && directory != null
        ? tokens.claims().narrowed(principal, directory)
        : principal;
  }

  @Override
  public Optional<String> groupOverage(Caller caller) {
    return caller.principal() == null ? Optional.empty() : groupOverage(caller.principal());
  }

  private Optional<String> groupOverage(Principal principal) {
    if (!GroupOverage.isReported(principal.claims())) return Optional.empty();
    Tokens tokens = providers.of(principal.issuer());
    Directory directory = Objects.requireNonNullElse(copy.last(), Directory.INITIAL);
    return tokens != null
            && GroupOverage.affectsRights(
                principal.claims(), tokens.claims().provider().claims(), directory)
        ? Optional.of(GroupOverage.explanation(principal.name()))
        : Optional.empty();
  }

  @Override
  public void refused(Refusal refusal) {
    audit.refused(refusal);
  }

  @Override
  public void succeeded(Caller caller, List<Act> acts, Runnable then) {
    if (settings.isOpen()) then.run();
    else audit.succeeded(caller, acts, then);
  }

  @Override
  public Standing standingOf(Caller caller) {
    Principal principal = caller.principal();
    if (principal == null) return Access.super.standingOf(caller);
    Directory directory = Objects.requireNonNullElse(copy.current(), Directory.INITIAL);
    Tokens tokens = providers.of(principal.issuer());
    if (tokens != null)
      return new EffectiveRights(directory).ofToken(tokens.claims().token(principal));
    return standingOf(directory, new Owner(OwnerType.USER, principal.name()), null);
  }

  @Override
  public Standing standingOf(
      Directory directory, Owner owner, @Nullable Map<String, Object> claims) {
    return new AccessPreview(settings, users, providers, directory).of(owner, claims);
  }

  /// The verifier of one provider's tokens.
  ///
  /// @throws java.util.NoSuchElementException if no provider has this id
  public Tokens tokens(String providerId) {
    return providers.all().stream()
        .filter(each -> each.claims().provider().id().equals(providerId))
        .findFirst()
        .orElseThrow();
  }

  private void admitAgain(Principal principal, @Nullable User user, Listener listener) {
    if (user != null && principal.equals(user.caller().principal()))
      admitUser(user.caller(), listener);
    else if (user == null && users.isIncomplete()) listener.undecided(NO_DIRECTORY);
    else
      listener.unknown("Expected the username and password to still be valid, but one has changed");
  }

  private Listener asUser(Listener listener) {
    return new Listener() {
      @Override
      public void identified(Caller user) {
        admitUser(user, listener);
      }

      @Override
      public void unknown(String reason) {
        listener.unknown(reason);
      }

      @Override
      public void undecided(String reason) {
        listener.undecided(reason);
      }
    };
  }

  private void admitUser(Caller user, Listener listener) {
    Directory directory = directory(!user.roles().isEmpty());
    if (directory == null) listener.undecided(NO_DIRECTORY);
    else listener.identified(callers.of(directory, user, standings -> standings.ofUser(user)));
  }

  private void admitToken(Principal principal, Listener listener) {
    Tokens tokens = providers.of(principal.issuer());
    if (tokens == null) {
      listener.unknown("Expected a provider that is configured, but it is " + principal.issuer());
      return;
    }
    groupOverage(principal).ifPresent(overages::warn);
    TokenClaims reader = tokens.claims();
    Directory directory = copy.current();
    if (directory == null) {
      boolean hasTenants =
          !settings.isMultiTenant() || !reader.tenants(principal.claims()).isEmpty();
      directory = directory(hasTenants && !reader.roles(principal.claims()).isEmpty());
    }
    if (directory == null) listener.undecided(NO_DIRECTORY);
    else
      listener.identified(
          callers.of(
              directory, principal, standings -> standings.ofToken(reader.token(principal))));
  }

  /// Returns the local copy of the directory. Until there is one, a caller with rights of their own
  /// continues with only those rights.
  ///
  /// @return `null` if the caller has to wait for a copy
  private @Nullable Directory directory(boolean hasOwnRights) {
    Directory directory = copy.current();
    if (directory != null) return directory;
    return hasOwnRights || !copy.mayBeNeeded() ? Directory.INITIAL : null;
  }

  private void changed() {
    listeners.forEach(Runnable::run);
    Directory directory = copy.current();
    if (directory == null) return;
    if (passwords != null) passwords.sweep();
    if (!usesPermissions()) return;
    Thread.startVirtualThread(
        () -> {
          String warning = LockOut.warning(settings, directory, users.ofFile()).orElse("");
          if (!warning.isEmpty() && !warning.equals(lockOut))
            LoggerFactory.getLogger(LockOut.class).warn(warning);
          lockOut = warning;
        });
  }

  @Override
  public boolean hasProvider() {
    return !providers.all().isEmpty();
  }

  private String accepted() {
    if (!hasProvider()) return "a username and password (Basic)";
    return passwords == null ? "a token (Bearer)" : "a username and password or a token";
  }
}
