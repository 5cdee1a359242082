package io.skep.adapter.access;

import io.skep.adapter.access.Tokens.Known;
import io.skep.adapter.access.Tokens.Unreachable;
import io.skep.domain.engine.Tenants;
import io.skep.port.in.Access;
import io.skep.port.in.Caller;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Users with passwords and tokens, as they are configured.
@Singleton
final class ConfiguredAccess implements Access {
  private static final Logger LOG = LoggerFactory.getLogger(ConfiguredAccess.class);

  /// For so long a password that was right stays right, also if it is changed in the meantime.
  private static final long PASSWORD_MS = 60_000;

  /// A token counts for at most so long without being looked at again.
  private static final long TOKEN_MS = 300_000;

  /// Each looks at one, which takes a processor some tenths of a second.
  private static final int MAX_LOOKS = 64;

  private final boolean isMultiTenant;
  private final Clock clock;
  private final UserFile users;
  private final Tokens tokens;
  private final KnownCallers known = new KnownCallers();
  private final Semaphore looks = new Semaphore(MAX_LOOKS);

  /// Not virtual threads: while they compute, no other one of them runs, and elections need some.
  private final Executor passwords =
      Executors.newFixedThreadPool(
          Runtime.getRuntime().availableProcessors(),
          Thread.ofPlatform().daemon().name("passwords-", 0).factory());

  /// So that one who guesses has to wait for it whether there is such a user or not.
  private static final class Nobody {
    static final PasswordHash PASSWORD = PasswordHash.of("nobody".toCharArray());
  }

  @Inject
  ConfiguredAccess(AccessSettings settings, Clock clock) {
    this.clock = clock;
    isMultiTenant = settings.isMultiTenant();
    users = settings.users() == null ? null : new UserFile(settings.users());
    tokens = settings.provider() == null ? null : new Tokens(settings.provider());
  }

  @Override
  public boolean isOpen() {
    return users == null && tokens == null;
  }

  /// Who has not said who it is has the default tenant alone, also where nobody has to.
  @Override
  public TenantScope tenants(Caller caller) {
    if (!isMultiTenant) return TenantScope.OFF;
    return new TenantScope(
        true, caller.equals(Caller.ANYBODY) ? List.of(Tenants.DEFAULT) : caller.tenants());
  }

  @Override
  public List<Caller> callers() {
    if (users != null) return users.all();
    return tokens == null ? List.of() : null;
  }

  @Override
  public List<String> challenges() {
    var challenges = new ArrayList<String>();
    if (tokens != null) challenges.add("Bearer");
    if (users != null) challenges.add("Basic realm=\"Skep\", charset=\"UTF-8\"");
    return challenges;
  }

  @Override
  public void identify(String authorization, Listener listener) {
    if (isOpen()) {
      listener.identified(Caller.ANYBODY);
      return;
    }
    if (authorization == null) {
      listener.unknown("Expected a user with a password or a token, but there is neither");
      return;
    }
    Caller caller = known.find(authorization, clock.nowMs());
    if (caller != null) {
      listener.identified(caller);
      return;
    }
    if (!looks.tryAcquire()) {
      listener.undecided("Too many ask who they are at once. Try again in a moment");
      return;
    }
    Thread.startVirtualThread(
        () -> {
          try {
            look(authorization, listener);
          } finally {
            looks.release();
          }
        });
  }

  private void look(String authorization, Listener listener) {
    int space = authorization.indexOf(' ');
    String kind = authorization.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT);
    String secret = authorization.substring(space + 1).strip();
    Known found;
    try {
      if (kind.equals("basic") && users != null) found = user(secret);
      else if (kind.equals("bearer") && tokens != null) found = tokens.read(secret);
      else
        throw new IllegalArgumentException(
            "Expected %s, but got '%s'".formatted(accepted(), kind.isEmpty() ? "neither" : kind));
    } catch (IllegalArgumentException e) {
      listener.unknown(e.getMessage());
      return;
    } catch (Unreachable e) {
      LOG.warn("{}", e.getMessage());
      listener.undecided(e.getMessage());
      return;
    }
    long nowMs = clock.nowMs();
    known.keep(authorization, found.caller(), Math.min(found.endsAtMs(), nowMs + TOKEN_MS));
    listener.identified(found.caller());
  }

  private String accepted() {
    if (tokens == null) return "a user with a password (Basic)";
    return users == null ? "a token (Bearer)" : "a user with a password or a token";
  }

  private Known user(String secret) {
    String both;
    try {
      both = new String(Base64.getDecoder().decode(secret), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("Expected a user and a password in Base64", e);
    }
    int end = Math.max(0, both.indexOf(':'));
    User user = users.find(both.substring(0, end));
    char[] password = both.substring(Math.min(both.length(), end + 1)).toCharArray();
    boolean fits =
        CompletableFuture.supplyAsync(
                () -> (user == null ? Nobody.PASSWORD : user.password()).fits(password), passwords)
            .join();
    if (user == null || !fits) throw new IllegalArgumentException("No such user and password");
    return new Known(user.caller(), clock.nowMs() + PASSWORD_MS);
  }
}
