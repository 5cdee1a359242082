package io.skep.gateway.directory;

import static io.skep.gateway.directory.DirectoryGuard.guarded;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.RemoveMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.domain.engine.admin.directory.EntryChecks;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryChanges;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.directory.DirectoryOperations;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.out.PasswordHasher;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Changes identity data for clients, after the checks that only a gateway can make: the caller's
/// permission, the configured format of IDs, and the users file. Passwords are sent only as hashes.
final class DirectoryChangesUseCase implements DirectoryChanges {
  private static final int MAX_PASSWORD_LENGTH = 1_024;
  private static final int MIN_OWN_PASSWORD_LENGTH = 8;

  private final DirectoryCalls calls;
  private final DirectoryGuard guard;
  private final ExternalUsers external;
  private final PasswordHasher passwords;
  private final DirectorySettings settings;

  @Inject
  DirectoryChangesUseCase(
      DirectoryCalls calls,
      DirectoryGuard guard,
      ExternalUsers external,
      PasswordHasher passwords,
      DirectorySettings settings) {
    this.calls = calls;
    this.guard = guard;
    this.external = external;
    this.passwords = passwords;
    this.settings = settings;
  }

  // ---- users

  @Override
  public CompletionStage<Identity> createUser(Asker asker, User user, String password) {
    return guarded(
        () -> {
          guard.check(asker, Operation.CREATE_USER, user.username());
          external.checkUsersAreKept();
          checkNew(user);
          checkNotInFile(user.username(), "create", Reason.ALREADY_EXISTS);
          return hash(password)
              .thenCompose(
                  hash -> calls.send(asker, new CreateIdentity(user.withPasswordHash(hash))))
              .thenApply(key -> user.withKey(key));
        });
  }

  @Override
  public CompletionStage<Identity> updateUser(
      Asker asker,
      String username,
      @Nullable String name,
      @Nullable String email,
      @Nullable String password) {
    return guarded(
        () -> {
          guard.check(asker, Operation.UPDATE_USER, username);
          checkNotInFile(username, "change", Reason.INVALID_STATE);
          CompletionStage<String> hashed =
              password == null || password.isBlank()
                  ? CompletableFuture.completedFuture("")
                  : hash(password);
          return hashed.thenCompose(
              hash ->
                  calls
                      .read(directory -> changed(directory, username, name, email))
                      .thenCompose(user -> updateUser(asker, user, hash)));
        });
  }

  @Override
  public CompletionStage<?> changeOwnPassword(
      Asker asker, String currentPassword, String newPassword) {
    return guarded(
        () -> {
          Principal self = asker.caller().principal();
          if (self == null || !self.hasPassword())
            throw new DirectoryException(
                Reason.INVALID_STATE,
                "Expected a user who has signed in with a password, but the caller has none that Skep manages");
          String username = self.name();
          checkNotInFile(username, "change", Reason.INVALID_STATE);
          if (newPassword.length() < MIN_OWN_PASSWORD_LENGTH)
            throw invalid(
                "Expected a new password of at least %d characters, but it is shorter"
                    .formatted(MIN_OWN_PASSWORD_LENGTH));
          return guard
              .checkPassword(username, currentPassword)
              .thenCompose(_ -> hash(newPassword))
              .thenCompose(
                  hash ->
                      calls
                          .read(directory -> changed(directory, username, null, null))
                          .thenCompose(user -> updateUser(asker, user, hash)));
        });
  }

  private static User changed(
      Directory directory, String username, @Nullable String name, @Nullable String email) {
    User before = directory.user(username);
    if (before == null)
      throw new DirectoryException(
          Reason.NOT_FOUND, Directories.notFound(IdentityType.USER, username));
    return new User(
        0,
        username,
        requireNonNullElse(name, before.name()),
        requireNonNullElse(email, before.email()),
        "");
  }

  private CompletionStage<Identity> updateUser(Asker asker, User user, String hash) {
    return calls
        .send(asker, new UpdateIdentity(user.withPasswordHash(hash)))
        .thenApply(key -> user.withKey(key));
  }

  private CompletionStage<String> hash(String password) {
    if (password.isBlank() || password.length() > MAX_PASSWORD_LENGTH)
      throw invalid(
          "Expected a password of 1 to %d characters, but it is blank or longer"
              .formatted(MAX_PASSWORD_LENGTH));
    return passwords
        .hash(password)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure instanceof RejectedExecutionException
                        ? new DirectoryException(
                            Reason.RESOURCE_EXHAUSTED,
                            "Expected to hash a password, but too many requests are queued for hashing: try again later")
                        : failure));
  }

  /// A second user of that name would have the first one's permissions.
  private void checkNotInFile(String username, String verb, Reason reason) {
    if (external.isInFile(username))
      throw new DirectoryException(
          reason,
          "Expected to %s user '%s', but the user is defined in the users file: edit that file"
              .formatted(verb, username));
  }

  // ---- all identities

  @Override
  public CompletionStage<Identity> create(Asker asker, Identity identity) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(identity.type()).create(), identity.id());
          checkNew(identity);
          return calls.send(asker, new CreateIdentity(identity)).thenApply(identity::withKey);
        });
  }

  @Override
  public CompletionStage<Identity> update(Asker asker, Identity identity) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(identity.type()).update(), identity.id());
          check(identity);
          return calls.send(asker, new UpdateIdentity(identity)).thenApply(identity::withKey);
        });
  }

  @Override
  public CompletionStage<?> delete(Asker asker, IdentityType type, String id) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(type).delete(), id);
          if (type == IdentityType.USER) checkNotInFile(id, "delete", Reason.INVALID_STATE);
          return calls.send(asker, new DeleteIdentity(type, id));
        });
  }

  private void checkNew(Identity identity) {
    check(identity);
    String field = identity.type().idName();
    String id = identity.id();
    // Identity providers name groups freely, and tenant IDs have their own format.
    boolean hasPattern = !(identity instanceof Group || identity instanceof Tenant);
    if (hasPattern && !settings.idPattern().matcher(id).matches())
      throw invalid(
          "Expected %s to match %s, but it is '%s'".formatted(field, settings.idPattern(), id));
    if (id.equals(".") || id.equals(".."))
      throw invalid(
          "Expected a %s that can be used in a URL path, but it is '%s'".formatted(field, id));
    if (identity instanceof User && id.contains(":"))
      throw invalid(
          "Expected a username without ':', which separates it from the password in Basic authentication, but it is '%s'"
              .formatted(id));
  }

  private static void check(Identity identity) {
    check(EntryChecks.problemOf(identity));
    if (!(identity instanceof MappingRule rule)) return;
    try {
      var _ = ClaimPath.parse(rule.claimName());
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /// The engine checks this too, but by then a text of any length would be in the log.
  private static void check(@Nullable String problem) {
    if (problem != null) throw invalid(problem);
  }

  private static DirectoryException invalid(String message) {
    return new DirectoryException(Reason.INVALID_ARGUMENT, message);
  }

  // ---- members

  @Override
  public CompletionStage<?> add(Asker asker, Member member) {
    return guarded(
        () -> {
          guard.check(
              asker, DirectoryOperations.of(member.holderType()).update(), member.holderId());
          check(EntryChecks.problemOf(member));
          return calls.send(
              asker, new AddMember(member, external.has(member.memberType(), member.memberId())));
        });
  }

  @Override
  public CompletionStage<?> remove(Asker asker, Member member) {
    return guarded(
        () -> {
          guard.check(
              asker, DirectoryOperations.of(member.holderType()).update(), member.holderId());
          boolean isAlsoByFile =
              member.holderType() == IdentityType.ROLE
                  && member.memberType() == OwnerType.USER
                  && external.withRole(member.holderId()).contains(member.memberId());
          if (!isAlsoByFile) return calls.send(asker, new RemoveMember(member));
          // Reporting success would hide that the user keeps the role.
          throw new DirectoryException(
              Reason.INVALID_STATE,
              "Expected to unassign role '%s' from user '%s', but the users file assigns it: edit that file first"
                  .formatted(member.holderId(), member.memberId()));
        });
  }

  // ---- authorizations

  @Override
  public CompletionStage<Long> createAuthorization(Asker asker, Authorization authorization) {
    return guarded(
        () -> {
          guard.check(asker, Operation.CREATE_AUTHORIZATION, Reach.WILDCARD);
          check(EntryChecks.problemOf(authorization));
          return calls.send(
              asker, new CreateAuthorization(authorization, hasExternalOwner(authorization)));
        });
  }

  @Override
  public CompletionStage<?> updateAuthorization(Asker asker, Authorization authorization) {
    return guarded(
        () -> {
          guard.check(asker, Operation.UPDATE_AUTHORIZATION, Reach.WILDCARD);
          check(EntryChecks.problemOf(authorization));
          return calls.send(
              asker, new UpdateAuthorization(authorization, hasExternalOwner(authorization)));
        });
  }

  @Override
  public CompletionStage<?> deleteAuthorization(Asker asker, long key) {
    return guarded(
        () -> {
          guard.check(asker, Operation.DELETE_AUTHORIZATION, Reach.WILDCARD);
          return calls.send(asker, new DeleteAuthorization(key));
        });
  }

  private boolean hasExternalOwner(Authorization authorization) {
    return external.has(authorization.ownerType(), authorization.ownerId());
  }
}
