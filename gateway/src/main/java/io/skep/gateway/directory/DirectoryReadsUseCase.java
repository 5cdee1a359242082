package io.skep.gateway.directory;

import static io.skep.gateway.directory.DirectoryGuard.guarded;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.Caller;
import io.skep.port.in.Role;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.directory.DirectoryOperations;
import io.skep.port.in.directory.DirectoryReads;
import io.skep.port.in.directory.Listed;
import io.skep.port.in.directory.Listed.Source;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the directory together with the users of the file and the tenants that are in use.
final class DirectoryReadsUseCase implements DirectoryReads {
  private final DirectoryCalls calls;
  private final DirectoryGuard guard;
  private final ExternalUsers external;
  private final Queries queries;

  @Inject
  DirectoryReadsUseCase(
      DirectoryCalls calls, DirectoryGuard guard, ExternalUsers external, Queries queries) {
    this.calls = calls;
    this.guard = guard;
    this.external = external;
    this.queries = queries;
  }

  @Override
  public CompletionStage<List<Listed<Identity>>> all(Asker asker, IdentityType type) {
    return guarded(
        () -> {
          Reach reach = guard.reach(asker, DirectoryOperations.of(type).search());
          if (reach.isEmpty()) return CompletableFuture.completedFuture(List.of());
          return byId(asker, type)
              .thenApply(
                  all ->
                      all.values().stream().filter(each -> reach.has(each.entry().id())).toList());
        });
  }

  @Override
  public CompletionStage<Listed<Identity>> one(Asker asker, IdentityType type, String id) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(type).read(), id);
          return byId(asker, type)
              .thenApply(all -> found(all.get(id), Directories.notFound(type, id)));
        });
  }

  private static <T> T found(@Nullable T thing, String otherwise) {
    if (thing == null) throw new DirectoryException(Reason.NOT_FOUND, otherwise);
    return thing;
  }

  private CompletionStage<Map<String, Listed<Identity>>> byId(Asker asker, IdentityType type) {
    if (type == IdentityType.USER) external.checkUsersAreKept();
    return calls.fetch().thenCompose(directory -> byId(asker, type, directory));
  }

  private CompletionStage<Map<String, Listed<Identity>>> byId(
      Asker asker, IdentityType type, Directory directory) {
    Map<String, Listed<Identity>> all = new TreeMap<>();
    for (Identity each : directory.all(type)) all.put(each.id(), shown(each));
    if (type == IdentityType.TENANT) return withTenantsInUse(asker, all);
    if (type == IdentityType.USER) {
      for (Caller user : external.ofFile())
        all.put(
            user.name(), new Listed<>(new User(0, user.name(), user.name(), "", ""), Source.FILE));
    }
    return CompletableFuture.completedFuture(all);
  }

  private static Listed<Identity> shown(Identity identity) {
    return new Listed<>(
        identity instanceof User user ? user.withPasswordHash("") : identity, Source.DIRECTORY);
  }

  // ---- tenants

  private CompletionStage<Map<String, Listed<Identity>>> withTenantsInUse(
      Asker asker, Map<String, Listed<Identity>> created) {
    return tenantsInUse(asker.scope())
        .thenApply(
            inUse -> {
              created.keySet().removeIf(id -> !isTold(asker, id));
              for (String id : inUse)
                created.putIfAbsent(id, new Listed<>(new Tenant(0, id, id, ""), Source.IN_USE));
              return created;
            });
  }

  /// The role `look` tells nobody of others' tenants.
  private static boolean isTold(Asker asker, String tenantId) {
    return asker.scope().sees(tenantId)
        || asker.caller().grants().reach(ResourceType.TENANT, PermissionType.READ).has(tenantId)
        || (asker.caller().may(Role.ADMINISTER) && !Predefined.has(IdentityType.TENANT, tenantId));
  }

  /// Those of the caller, or all that have a process.
  private CompletionStage<List<String>> tenantsInUse(TenantScope scope) {
    if (scope.tenantIds().equals(Caller.NO_TENANTS))
      return CompletableFuture.completedFuture(List.of());
    if (!scope.tenantIds().isEmpty()) return CompletableFuture.completedFuture(scope.tenantIds());
    var byTenant =
        new Tally(
            Entity.PROCESS_DEFINITION,
            Condition.ALWAYS,
            List.of(ProcessDefinitionFields.TENANT_ID),
            null);
    return queries
        .count(scope, byTenant)
        .handle(
            (groups, failure) ->
                failure == null
                    ? groups.stream().map(group -> (String) group.values().getFirst()).toList()
                    : withoutHistory(failure));
  }

  /// Where no history is kept, the tenants of the directory are all that is known.
  private static List<String> withoutHistory(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof ReadingException unread
        && unread.reply() instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.INVALID_STATE) return List.of();
    throw new CompletionException(cause);
  }

  // ---- members

  /// The directory, if the asker may read the members of this holder and there is one.
  private CompletionStage<Directory> withHolder(Asker asker, IdentityType type, String id) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(type).readMembers(), id);
          return calls
              .fetch()
              .thenCompose(
                  directory ->
                      directory.find(type, id) != null
                          ? CompletableFuture.completedFuture(directory)
                          : one(asker, type, id).thenApply(_ -> directory));
        });
  }

  @Override
  public CompletionStage<List<Listed<String>>> memberIds(
      Asker asker, IdentityType holderType, String holderId, OwnerType memberType) {
    return withHolder(asker, holderType, holderId)
        .thenApply(
            directory -> {
              var all = new TreeMap<String, Listed<String>>();
              if (holderType == IdentityType.ROLE && memberType == OwnerType.USER)
                for (String name : external.withRole(holderId))
                  all.put(name, new Listed<>(name, Source.FILE));
              idsOf(directory, holderType, holderId, memberType)
                  .forEach(id -> all.put(id, new Listed<>(id, Source.DIRECTORY)));
              return List.copyOf(all.values());
            });
  }

  @Override
  public CompletionStage<List<Listed<Identity>>> members(
      Asker asker, IdentityType holderType, String holderId, IdentityType memberType) {
    OwnerType asMember = requireNonNull(memberType.ownerType());
    return withHolder(asker, holderType, holderId)
        .thenApply(
            directory ->
                readable(
                    asker,
                    directory,
                    memberType,
                    idsOf(directory, holderType, holderId, asMember)));
  }

  @Override
  public CompletionStage<List<Listed<Identity>>> rolesOf(Asker asker, String groupId) {
    return withHolder(asker, IdentityType.GROUP, groupId)
        .thenApply(
            directory ->
                readable(
                    asker,
                    directory,
                    IdentityType.ROLE,
                    directory.membershipsOf(OwnerType.GROUP, groupId).stream()
                        .filter(member -> member.holderType() == IdentityType.ROLE)
                        .map(Member::holderId)));
  }

  private static Stream<String> idsOf(
      Directory directory, IdentityType holderType, String holderId, OwnerType memberType) {
    return directory.membersOf(holderType, holderId).stream()
        .filter(member -> member.memberType() == memberType)
        .map(Member::memberId);
  }

  private List<Listed<Identity>> readable(
      Asker asker, Directory directory, IdentityType type, Stream<String> ids) {
    return ids.filter(guard.reach(asker, DirectoryOperations.of(type).read())::has)
        .flatMap(id -> Stream.ofNullable(directory.find(type, id)))
        .map(DirectoryReadsUseCase::shown)
        .toList();
  }

  // ---- authorizations

  @Override
  public CompletionStage<List<Authorization>> authorizations(Asker asker) {
    return guard.reach(asker, Operation.SEARCH_AUTHORIZATIONS).isAll()
        ? calls
            .fetch()
            .thenApply(
                directory ->
                    directory.authorizations().stream()
                        .flatMap(each -> Stream.ofNullable(ApiVocabulary.shown(each)))
                        .toList())
        : CompletableFuture.completedFuture(List.of());
  }

  @Override
  public CompletionStage<Authorization> authorization(Asker asker, long key) {
    return guarded(
        () -> {
          guard.check(asker, Operation.READ_AUTHORIZATION, Reach.WILDCARD);
          return calls
              .fetch()
              .thenApply(
                  directory ->
                      found(
                          ApiVocabulary.shown(directory.authorization(key)),
                          Directories.notFound(key)));
        });
  }
}
