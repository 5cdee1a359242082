package io.skep.adapter.access.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.access.ConfiguredAccess;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.adapter.access.session.Session.Grant;
import io.skep.adapter.access.session.Session.Password;
import io.skep.adapter.access.session.Session.Proof;
import io.skep.adapter.access.session.Session.Token;
import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.directory.SessionRegister.SignOut;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.port.in.Access;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.Clock;
import java.security.MessageDigest;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Begins, checks, renews and ends the sessions that browsers keep. ADR 46 has the reasons.
final class SealedSessions implements Sessions {
  private static final String SESSION = "session";
  private static final String ATTEMPT = "attempt";
  private static final int ID_BYTES = 16;
  private static final long MIN_RENEWAL_MS = 1_000;

  /// So that a session ends little earlier than its idle time after the last page was closed.
  private static final long MAX_RENEWAL_MS = 300_000;

  /// A sign-out is known for so much longer, for clocks that differ.
  private static final long MARGIN_MS = 300_000;

  private final SignInSettings settings;
  private final ConfiguredAccess access;
  private final DirectoryLedger ledger;
  private final Clock clock;
  private final Seals seals;
  private final Renewals renewals;
  private final Map<String, CodeFlow> flows = new LinkedHashMap<>();
  private final Ways ways;

  SealedSessions(
      AccessSettings accepted,
      SignInSettings settings,
      ConfiguredAccess access,
      DirectoryLedger ledger,
      Clock clock) {
    this.settings = settings;
    this.access = access;
    this.ledger = ledger;
    this.clock = clock;
    seals = new Seals(ledger);
    renewals = new Renewals(clock);
    var providers = new ArrayList<Provider>();
    for (IdentityProvider provider : accepted.providers()) {
      for (Registration registration : settings.registrations())
        if (registration.providerId().equals(provider.id()))
          providers.add(register(provider, registration));
    }
    ways =
        new Ways(accepted.hasPasswords(), !accepted.providers().isEmpty(), List.copyOf(providers));
  }

  private Provider register(IdentityProvider provider, Registration registration) {
    Client client = registration.client();
    if (client != null)
      flows.put(provider.id(), new CodeFlow(provider, client, registration, access, clock));
    return new Provider(
        provider.id(),
        registration.name(),
        client != null,
        provider.issuer() == null ? null : provider.issuer().toString(),
        registration.cliClientId(),
        registration.scope(),
        registration.parameters());
  }

  @Override
  public Ways ways() {
    return ways;
  }

  @Override
  public Caller identify(Presented presented) {
    return callerOf(open(presented).proof());
  }

  private Caller callerOf(Proof proof) {
    return switch (proof) {
      case Password(String name, String stamp) ->
          await(listener -> access.identify(Principal.withPassword(name, stamp), listener));
      case Token(String token) -> await(listener -> access.identify("Bearer " + token, listener));
      case Grant grant -> {
        if (!flows.containsKey(grant.providerId())) throw ended();
        if (clock.nowMs() >= grant.staleAtMs())
          throw grant.refreshToken() == null
              ? ended()
              : new SignInException(
                  Reason.UNKNOWN,
                  "Expected a current session, but it is due for renewal. Call POST /session");
        yield await(listener -> access.identify(grant.principal(), listener));
      }
    };
  }

  @Override
  public Ticket signInWithPassword(String name, String password) {
    if (name.contains(":"))
      throw new SignInException(Reason.UNKNOWN, "Invalid username or password");
    String basic = Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
    Principal principal =
        await(listener -> access.identify("Basic " + basic, listener)).principal();
    if (principal == null)
      throw new SignInException(Reason.INVALID, "Expected users, but this server has none");
    return begin(
        new Password(principal.name(), principal.passwordStamp()), principal.name(), false);
  }

  @Override
  public Ticket signInWithToken(String token) {
    var proof = new Token(token.strip());
    Caller caller = callerOf(proof);
    return begin(proof, caller.name(), caller.isClient());
  }

  @Override
  public Departure depart(String providerId, String baseUrl) {
    CodeFlow flow = flow(providerId);
    Attempt attempt = flow.begin(baseUrl);
    return new Departure(
        flow.location(attempt), attempt.state(), seals.seal(ATTEMPT, attempt.toJson()));
  }

  @Override
  public Arrival arrive(String sealed, Map<String, String> answer) {
    Attempt attempt = read(ATTEMPT, sealed, Attempt::of);
    if (attempt == null
        || !isSame(attempt.state(), answer.get("state"))
        || clock.nowMs() - attempt.begunAtMs() > ATTEMPT_SECONDS * 1_000L)
      throw new SignInException(
          Reason.UNKNOWN,
          "Expected the response to the sign-in that this browser started, but it belongs to another sign-in. Sign in again");
    Grant grant = flow(attempt.providerId()).redeem(attempt, answer);
    Ticket ticket = begin(grant, grant.principal().name(), grant.principal().isClient());
    return new Arrival(ticket, attempt.redirectUri().startsWith("https:"));
  }

  private CodeFlow flow(String providerId) {
    CodeFlow flow = flows.get(providerId);
    if (flow != null) return flow;
    throw new SignInException(
        Reason.INVALID,
        "Expected one of the providers with a client-id, which are %s, but got another"
            .formatted(flows.keySet()));
  }

  private Ticket begin(Proof proof, String name, boolean isClient) {
    long nowMs = clock.nowMs();
    Ticket ticket =
        ticket(new Session(Seals.random(ID_BYTES), Seals.random(ID_BYTES), nowMs, nowMs, proof));
    var recorded = new CompletableFuture<Ticket>();
    access.succeeded(
        new Caller(name, Set.of(), List.of(), isClient, Grants.NONE),
        List.of(AuditAction.SIGN_IN.on(name, "")),
        () -> recorded.complete(ticket));
    return recorded.join();
  }

  @Override
  public Ticket renew(Presented presented) {
    Session session = open(presented);
    Proof proof = session.proof();
    if (proof instanceof Grant grant
        && grant.refreshToken() != null
        && clock.nowMs() >= grant.renewAtMs()) {
      CodeFlow flow = flows.get(grant.providerId());
      if (flow == null) throw ended();
      proof = renewals.once(session.id(), grant, () -> flow.refresh(grant));
    } else {
      callerOf(proof);
    }
    return ticket(session.renewed(clock.nowMs(), proof));
  }

  private Ticket ticket(Session session) {
    long dueAtMs =
        session.renewedAtMs() + Math.min(settings.idleTimeout().toMillis() / 4, MAX_RENEWAL_MS);
    if (session.proof() instanceof Grant grant)
      dueAtMs =
          Math.min(dueAtMs, grant.refreshToken() == null ? grant.staleAtMs() : grant.renewAtMs());
    return new Ticket(
        seals.seal(SESSION, session.toJson()),
        session.csrfToken(),
        Math.max(MIN_RENEWAL_MS, Math.min(dueAtMs, endOf(session)) - clock.nowMs()));
  }

  @Override
  public @Nullable String signOut(Presented presented, String baseUrl) {
    Session session = read(SESSION, presented.sealed(), Session::of);
    if (session == null) return null;
    checkCsrf(session, presented);
    // A copy of the cookie may have been renewed since, so its own idle time says nothing.
    long untilMs =
        Math.min(endOf(session), clock.nowMs() + settings.idleTimeout().toMillis()) + MARGIN_MS;
    if (clock.nowMs() < untilMs && !ledger.hasEnded(session.id()))
      ledger.end(new SignOut(session.id(), untilMs));
    if (!(session.proof() instanceof Grant grant)) return null;
    CodeFlow flow = flows.get(grant.providerId());
    try {
      return flow == null ? null : flow.signOutLocation(grant, baseUrl);
    } catch (SignInException _) {
      // Our session has ended, also if the provider cannot be found.
      return null;
    }
  }

  /// A session that has not ended, though its proof may no longer hold.
  private Session open(Presented presented) {
    Session session = read(SESSION, presented.sealed(), Session::of);
    long nowMs = clock.nowMs();
    if (session == null
        || nowMs >= endOf(session)
        || nowMs >= session.renewedAtMs() + settings.idleTimeout().toMillis()
        || ledger.hasEnded(session.id())) throw ended();
    checkCsrf(session, presented);
    return session;
  }

  private long endOf(Session session) {
    return session.begunAtMs() + settings.maxAge().toMillis();
  }

  private void checkCsrf(Session session, Presented presented) {
    if (!presented.isChange() || !settings.checksCsrf()) return;
    if (isSame(session.csrfToken(), presented.csrfToken())) return;
    throw new SignInException(
        Reason.FORGED,
        "Expected the header X-CSRF-TOKEN to equal the cookie of that name, but it %s"
            .formatted(presented.csrfToken() == null ? "is missing" : "differs"));
  }

  private interface Reader<T> {
    T of(Map<String, Object> json) throws ParseException;
  }

  private <T> @Nullable T read(String purpose, String sealed, Reader<T> reader) {
    Map<String, Object> json = seals.open(purpose, sealed);
    try {
      return json == null ? null : reader.of(json);
    } catch (ParseException _) {
      return null;
    }
  }

  private static boolean isSame(String secret, @Nullable String sent) {
    return MessageDigest.isEqual(
        Objects.requireNonNullElse(sent, "").getBytes(UTF_8), secret.getBytes(UTF_8));
  }

  private static SignInException ended() {
    return new SignInException(Reason.UNKNOWN, "Expected a session, but it has ended. Sign in");
  }

  private static Caller await(Consumer<Access.Listener> question) {
    var answer = new CompletableFuture<Caller>();
    question.accept(
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            answer.complete(caller);
          }

          @Override
          public void unknown(String reason) {
            answer.completeExceptionally(new SignInException(Reason.UNKNOWN, reason));
          }

          @Override
          public void undecided(String reason) {
            answer.completeExceptionally(new SignInException(Reason.UNAVAILABLE, reason));
          }
        });
    return Renewals.await(answer);
  }
}
