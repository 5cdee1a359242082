package io.skep.adapter.access;

import com.nimbusds.jwt.SignedJWT;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.access.Tokens.Known;
import io.skep.adapter.access.Tokens.Unreachable;
import io.skep.domain.access.caller.Principal;
import io.skep.port.in.Access.Listener;
import io.skep.port.out.Clock;
import java.text.ParseException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Has each bearer token verified by the provider that it is of.
public final class Providers {
  /// A token counts for at most so long without being looked at again.
  private static final long TOKEN_MS = 300_000;

  /// Tokens that are checked at once, or wait for a provider's keys.
  private static final int MAX_LOOKS = 1_024;

  private final List<Tokens> all;
  private final Clock clock;
  private final WrongIssuers wrongIssuers;
  private final TokenCache known = new TokenCache();
  private final Semaphore looks = new Semaphore(MAX_LOOKS);

  public Providers(List<IdentityProvider> providers, Clock clock) {
    this.clock = clock;
    wrongIssuers = new WrongIssuers(clock);
    all = providers.stream().map(provider -> new Tokens(provider, clock)).toList();
  }

  /// In the order of the configuration.
  List<Tokens> all() {
    return all;
  }

  /// `null` if no provider has this [IdentityProvider#issuerName].
  @Nullable Tokens of(String issuerName) {
    for (Tokens tokens : all) if (tokens.issuerName().equals(issuerName)) return tokens;
    return null;
  }

  /// Checks a token without blocking.
  ///
  /// @param good receives the principal of a valid token
  /// @param listener receives any other outcome
  public void check(String token, Consumer<Principal> good, Listener listener) {
    Principal principal = known.find(token, clock.nowMs());
    if (principal != null) {
      good.accept(principal);
      return;
    }
    if (!looks.tryAcquire()) {
      listener.undecided("Too many concurrent user info requests. Try again in a moment");
      return;
    }
    Thread.startVirtualThread(
        () -> {
          try {
            look(token, good, listener);
          } finally {
            looks.release();
          }
        });
  }

  private void look(String token, Consumer<Principal> good, Listener listener) {
    String issuer;
    try {
      issuer = SignedJWT.parse(token).getJWTClaimsSet().getIssuer();
    } catch (ParseException | RuntimeException _) {
      listener.unknown(
          "Expected a token from %s, but it is not a signed JWT".formatted(issuerNames()));
      return;
    }
    String refusal = null;
    String outage = null;
    for (Tokens tokens : candidates(issuer)) {
      Known found;
      try {
        found = tokens.read(token);
      } catch (IllegalArgumentException e) {
        refusal = e.getMessage();
        continue;
      } catch (Unreachable e) {
        outage = e.getMessage();
        continue;
      }
      known.keep(token, found.principal(), Math.min(found.endsAtMs(), clock.nowMs() + TOKEN_MS));
      good.accept(found.principal());
      return;
    }
    if (outage != null) listener.undecided(outage);
    else if (refusal != null) listener.unknown(refusal);
    else listener.unknown(wrongIssuers.report("a token", issuerNames(), issuer));
  }

  private String issuerNames() {
    return String.join(" or ", all.stream().map(Tokens::issuerName).toList());
  }

  /// The provider that a token names, or else those that take any issuer.
  private List<Tokens> candidates(@Nullable String issuer) {
    Tokens named = issuer == null ? null : of(issuer);
    if (named != null) return List.of(named);
    return all.stream().filter(tokens -> tokens.claims().provider().issuer() == null).toList();
  }
}
