package io.skep.port.in;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.rate.TenantRates;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Authenticates callers.
public interface Access {
  /// Where everybody may do everything.
  Access OPEN =
      new Access() {
        @Override
        public boolean isOpen() {
          return true;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          listener.identified(Caller.ANYBODY);
        }
      };

  /// Whether nobody has to say who they are.
  boolean isOpen();

  /// Looks at what a client sent along. Does not wait; calls the listener once, on any thread,
  /// perhaps before it returns.
  ///
  /// @param authorization the value of the header `Authorization`, `null` if there was none
  void identify(String authorization, Listener listener);

  /// Tells what somebody may now who has proved earlier who they are, as [Caller#principal] or
  /// [#principalOf] gave it. A user who is gone or has another password is unknown. Is quick, does
  /// not wait, and calls the listener once, before it returns.
  default void identify(Principal principal, Listener listener) {
    listener.unknown("Expected no credentials, because authentication is disabled");
  }

  /// The user whom a provider's claims describe. Of large claims only those are kept that the
  /// configuration or a mapping rule looks at.
  ///
  /// @param claims of a token whose signature, issuer, audience and time have been checked
  /// @throws IllegalArgumentException if no provider has this issuer or the claims name nobody
  default Principal principalOf(String issuer, Map<String, Object> claims) {
    throw new IllegalArgumentException("Expected an identity provider, but there is none");
  }

  /// Runs a listener whenever users, groups, roles, tenants or authorizations have changed, or are
  /// no longer known. Whoever holds a [Caller] for long should then identify it again.
  ///
  /// @param listener must not wait; is kept for good
  default void onChange(Runnable listener) {}

  /// How the rights of a caller come about who was just identified, by the copy of the directory.
  default Standing standingOf(Caller caller) {
    var self =
        new Owner(
            caller.isClient() ? OwnerType.CLIENT : OwnerType.USER,
            Objects.toString(caller.name(), ""));
    var none = new Memberships(Directory.INITIAL, self, List.of(), false);
    return new Standing(caller, Directory.INITIAL, none, "", "", List.of());
  }

  /// What an owner would be allowed by a directory, and why.
  ///
  /// @param claims of the token that a user or a client would bring; `null` if they are not known
  default Standing standingOf(Directory directory, Owner owner, Map<String, Object> claims) {
    var memberships = new Memberships(directory, owner, List.of(), false);
    return new Standing(Caller.ANYBODY, directory, memberships, "", "", List.of());
  }

  /// See [io.skep.port.in.directory.DirectoryCopy#outageMs].
  default long directoryOutageMs() {
    return 0;
  }

  /// Whose things somebody may use that was identified, or [Caller#ANYBODY].
  default TenantScope tenants(Caller caller) {
    return TenantScope.OFF;
  }

  /// How many requests the tenants may make.
  default TenantRates rates() {
    return TenantRates.UNLIMITED;
  }

  /// Whether the installation goes by permissions, not by the four roles alone. Refusals then name
  /// permissions, and searches of those who have none find nothing instead of failing.
  default boolean usesPermissions() {
    return false;
  }

  /// Whether authorizations restrict callers: authentication is on, and they are not disabled.
  default boolean checksAuthorizations() {
    return false;
  }

  /// Is told of each call that a gateway refuses a known caller, whatever the API. Does not wait.
  default void refused(Refusal refusal) {}

  /// See [io.skep.port.in.access.GatewayAudit#succeeded]. Records nothing without authentication.
  default void succeeded(Caller caller, List<Act> acts, Runnable then) {
    then.run();
  }

  /// The users of the file, in no certain order; `null` if only an identity provider keeps users.
  default List<Caller> callers() {
    return List.of();
  }

  /// Whether it is certain that none of these users and groups exists. It never is without
  /// authentication, or with an identity provider, whose users and groups are not stored here.
  default boolean knowsNoneOf(List<String> usernames, List<String> groupIds) {
    return false;
  }

  /// Whether tokens of an identity provider are taken, whose users and groups are not kept here.
  default boolean hasProvider() {
    return callers() == null;
  }

  /// What clients may send, as the values of a header `WWW-Authenticate`.
  default List<String> challenges() {
    return List.of();
  }

  /// The issuer URLs of the identity providers whose tokens are accepted, in the configured order.
  /// A provider that is configured with keys alone has none.
  default List<String> issuers() {
    return List.of();
  }

  /// For how many milliseconds the identity provider's keys could not be fetched; 0 if the last
  /// fetch worked, or there is no provider.
  default long providerOutageMs() {
    return 0;
  }

  /// Is told who it is.
  interface Listener {
    void identified(Caller caller);

    /// Nobody that is known.
    ///
    /// @param reason what was expected and what came, without secrets
    void unknown(String reason);

    /// It cannot be found out at the moment.
    default void undecided(String reason) {
      unknown(reason);
    }
  }
}
