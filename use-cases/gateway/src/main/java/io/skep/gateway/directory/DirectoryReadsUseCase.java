package io.skep.gateway.directory;

import static io.skep.gateway.directory.DirectoryGuard.guarded;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.encoding.TextOrder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers clients' reads of identity data, within their permissions. It adds the users from the
/// users file and the tenants that are in use to the entries of the directory.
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
          return view(asker, type, null).thenApply(view -> view.all(type, reach));
        });
  }

  @Override
  public CompletionStage<Listed<Identity>> one(Asker asker, IdentityType type, String id) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(type).read(), id);
          return view(asker, type, id)
              .thenApply(view -> found(view.one(type, id), Directories.notFound(type, id)));
        });
  }

  private static <T> T found(@Nullable T thing, String otherwise) {
    if (thing == null) throw new DirectoryException(Reason.NOT_FOUND, otherwise);
    return thing;
  }

  /// The directory plus identities from another source, and the reach of IDs that the caller may
  /// see.
  ///
  /// @param others the IDs of the added identities, which have this `source`
  private record View(Directory directory, Set<String> others, Source source, Reach told) {
    @Nullable Listed<Identity> one(IdentityType type, String id) {
      Identity found = told.has(id) ? directory.find(type, id) : null;
      return found == null ? null : listed(found);
    }

    List<Listed<Identity>> all(IdentityType type, Reach reach) {
      if (reach.isAll() && told.isAll()) return new MappedList<>(directory.all(type), this::listed);
      return (reach.isAll() ? told : reach)
          .ids().stream()
              .sorted(TextOrder::compare)
              .flatMap(id -> Stream.ofNullable(one(type, id)))
              .toList();
    }

    private Listed<Identity> listed(Identity identity) {
      return others.contains(identity.id()) ? new Listed<>(identity, source) : shown(identity);
    }
  }

  /// @param wantedId the only id that will be looked up; `null` if all may be
  private CompletionStage<View> view(Asker asker, IdentityType type, @Nullable String wantedId) {
    if (type == IdentityType.USER) external.checkUsersAreKept();
    return calls
        .read(
            directory ->
                switch (type) {
                  case TENANT -> withTenantsInUse(asker, directory, wantedId);
                  case USER -> CompletableFuture.completedFuture(withUsersOfFile(directory));
                  case GROUP, ROLE, MAPPING_RULE ->
                      CompletableFuture.completedFuture(
                          new View(directory, Set.of(), Source.DIRECTORY, Reach.ALL));
                })
        .thenCompose(view -> view);
  }

  private View withUsersOfFile(Directory directory) {
    Set<String> names = external.ofFile().stream().map(Caller::name).collect(Collectors.toSet());
    List<User> users = names.stream().map(name -> new User(0, name, name, "", "")).toList();
    return new View(directory.with(users), names, Source.FILE, Reach.ALL);
  }

  private static Listed<Identity> shown(Identity identity) {
    return new Listed<>(
        identity instanceof User user ? user.withPasswordHash("") : identity, Source.DIRECTORY);
  }

  // ---- tenants

  private CompletionStage<View> withTenantsInUse(
      Asker asker, Directory directory, @Nullable String wantedId) {
    View created = withTenants(asker, directory, List.of());
    if (wantedId != null && created.one(IdentityType.TENANT, wantedId) != null)
      return CompletableFuture.completedFuture(created);
    return tenantsInUse(asker.scope())
        .thenApplyAsync(inUse -> withTenants(asker, directory, inUse), calls::offThread);
  }

  private static View withTenants(Asker asker, Directory directory, List<String> inUse) {
    Set<String> others =
        inUse.stream()
            .filter(id -> directory.find(IdentityType.TENANT, id) == null)
            .collect(Collectors.toSet());
    Directory all = directory.with(others.stream().map(id -> new Tenant(0, id, id, "")).toList());
    // The role `look` does not reveal the tenants of other users.
    List<String> own = asker.scope().tenantIds();
    Reach told =
        asker
            .caller()
            .grants()
            .reach(ResourceType.TENANT, PermissionType.READ)
            .or(new Reach(own.isEmpty(), Set.copyOf(own)));
    if (!asker.caller().may(Role.ADMINISTER)) return new View(all, others, Source.IN_USE, told);
    List<Identity> hidden =
        Directory.INITIAL.all(IdentityType.TENANT).stream()
            .filter(predefined -> !told.has(predefined.id()))
            .toList();
    return new View(all.without(hidden), others, Source.IN_USE, Reach.ALL);
  }

  /// The caller's tenants or, if it may access all, every tenant that has a process.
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

  /// The directory, if the holder exists and the caller may read its members.
  private CompletionStage<Directory> withHolder(Asker asker, IdentityType type, String id) {
    return guarded(
        () -> {
          guard.check(asker, DirectoryOperations.of(type).readMembers(), id);
          return calls
              .read(directory -> directory)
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
              boolean hasFile = holderType == IdentityType.ROLE && memberType == OwnerType.USER;
              Set<Member> ofFile =
                  (hasFile ? external.withRole(holderId) : List.<String>of())
                      .stream()
                          .map(name -> new Member(holderType, holderId, memberType, name))
                          .filter(member -> directory.find(member) == null)
                          .collect(Collectors.toSet());
              return new MappedList<>(
                  directory.with(List.copyOf(ofFile)).membersOf(holderType, holderId, memberType),
                  member ->
                      new Listed<>(
                          member.memberId(),
                          ofFile.contains(member) ? Source.FILE : Source.DIRECTORY));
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
                    new MappedList<>(
                        directory.membersOf(holderType, holderId, asMember), Member::memberId)));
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
                        .map(Member::holderId)
                        .toList()));
  }

  /// @param ids of roles or mapping rules, which cannot be members without existing
  private List<Listed<Identity>> readable(
      Asker asker, Directory directory, IdentityType type, List<String> ids) {
    Reach reach = guard.reach(asker, DirectoryOperations.of(type).read());
    List<String> read =
        reach.isAll()
            ? ids
            : reach.ids().stream()
                .filter(id -> Collections.binarySearch(ids, id, TextOrder::compare) >= 0)
                .sorted(TextOrder::compare)
                .toList();
    return new MappedList<>(read, id -> shown(requireNonNull(directory.find(type, id))));
  }

  // ---- authorizations

  @Override
  public CompletionStage<List<Authorization>> authorizations(Asker asker) {
    return searched(asker, Directory::authorizations);
  }

  @Override
  public CompletionStage<List<Authorization>> authorizationsOf(Asker asker, List<String> ownerIds) {
    return searched(
        asker,
        directory -> {
          var all = new ArrayList<Authorization>();
          for (String id : Set.copyOf(ownerIds))
            for (OwnerType type : OwnerType.values())
              all.addAll(directory.authorizationsOf(type, id));
          all.sort(Comparator.comparingLong(Authorization::key));
          return all;
        });
  }

  private CompletionStage<List<Authorization>> searched(
      Asker asker, Function<Directory, List<Authorization>> among) {
    return guard.reach(asker, Operation.SEARCH_AUTHORIZATIONS).isAll()
        ? calls.read(directory -> among.apply(ApiVocabulary.shownOf(directory)))
        : CompletableFuture.completedFuture(List.of());
  }

  @Override
  public CompletionStage<Authorization> authorization(Asker asker, long key) {
    return guarded(
        () -> {
          guard.check(asker, Operation.READ_AUTHORIZATION, Reach.WILDCARD);
          return calls.read(
              directory ->
                  found(
                      ApiVocabulary.shown(directory.authorization(key)),
                      Directories.notFound(key)));
        });
  }
}
