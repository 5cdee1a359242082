package io.skep.adapter.rest.identity;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryChanges;
import io.skep.port.in.directory.DirectoryOperations;
import io.skep.port.in.directory.DirectoryReads;
import io.skep.port.in.directory.Listed;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Routes of users, groups, roles, mapping rules and tenants, and of their members.
public final class IdentityRoutes implements RouteTable.Source {
  private final DirectoryReads reads;
  private final DirectoryChanges changes;

  @Inject
  IdentityRoutes(DirectoryReads reads, DirectoryChanges changes) {
    this.reads = reads;
    this.changes = changes;
  }

  @Override
  public void addTo(RouteTable table) {
    for (IdentityType type : IdentityType.values()) {
      addIdentities(table, type);
      for (OwnerType memberType : type.memberTypes()) addMembers(table, type, memberType);
    }
    table
        .requiring(Operation.READ_GROUP)
        .post(
            "/v2/groups/{groupId}/roles/search",
            DirectoryCall.search(
                DirectoryItems.of(IdentityType.ROLE),
                (request, asker) -> reads.rolesOf(asker, request.parameter("groupId"))))
        .requiring(Operation.CHANGE_OWN_PASSWORD)
        .put("/v2/authentication/me/password", DirectoryCall.done(this::changeOwnPassword));
  }

  private CompletionStage<?> changeOwnPassword(Request request, Asker asker) {
    JsonBody body = request.body();
    String currentPassword = body.neededText("currentPassword");
    String newPassword = body.neededText("newPassword");
    body.refuseRest();
    return changes.changeOwnPassword(asker, currentPassword, newPassword);
  }

  /// Such as `mapping-rules`.
  private static String plural(Enum<?> type) {
    return type.name().toLowerCase(Locale.ROOT).replace('_', '-') + "s";
  }

  private static String pathOfOne(IdentityType type) {
    return "/v2/%s/{%s}".formatted(plural(type), type.idName());
  }

  private void addIdentities(RouteTable table, IdentityType type) {
    DirectoryOperations operations = DirectoryOperations.of(type);
    DirectoryList<Listed<Identity>> items = DirectoryItems.of(type);
    Function<Request, String> id = request -> request.parameter(type.idName());
    table
        .requiring(operations.search())
        .post(
            "/v2/" + plural(type) + "/search",
            DirectoryCall.search(items, (_, asker) -> reads.all(asker, type)))
        .requiring(operations.read())
        .get(
            pathOfOne(type),
            DirectoryCall.of(
                (request, asker) ->
                    reads
                        .one(asker, type, id.apply(request))
                        .thenApply(one -> items.item(200, one))))
        .requiring(operations.create())
        .post(
            "/v2/" + plural(type),
            DirectoryCall.of(
                (request, asker) ->
                    create(type, request.body(), asker)
                        .thenApply(made -> items.item(201, kept(made)))))
        .requiring(operations.update())
        .put(
            pathOfOne(type),
            DirectoryCall.of(
                (request, asker) ->
                    update(type, id.apply(request), request.body(), asker)
                        .thenApply(changed -> items.item(200, kept(changed)))))
        .requiring(operations.delete())
        .delete(
            pathOfOne(type),
            DirectoryCall.done((request, asker) -> changes.delete(asker, type, id.apply(request))));
  }

  private static Listed<Identity> kept(Identity identity) {
    return new Listed<>(identity, Listed.Source.DIRECTORY);
  }

  private CompletionStage<Identity> create(IdentityType type, JsonBody body, Asker asker) {
    Identity identity = read(type, body.neededText(type.idName()), body);
    String password = type == IdentityType.USER ? body.neededText("password") : "";
    body.refuseRest();
    return identity instanceof User user
        ? changes.createUser(asker, user, password)
        : changes.create(asker, identity);
  }

  private CompletionStage<Identity> update(
      IdentityType type, String id, JsonBody body, Asker asker) {
    Identity identity = read(type, id, body);
    String password = type == IdentityType.USER ? body.text("password") : null;
    body.refuseRest();
    return identity instanceof User
        ? changes.updateUser(asker, id, body.text("name"), body.text("email"), password)
        : changes.update(asker, identity);
  }

  private static Identity read(IdentityType type, String id, JsonBody body) {
    return switch (type) {
      case USER -> new User(0, id, body.text("name", ""), body.text("email", ""), "");
      case GROUP -> new Group(0, id, body.neededText("name"), body.text("description", ""));
      case ROLE -> new Role(0, id, body.neededText("name"), body.text("description", ""));
      case TENANT -> new Tenant(0, id, body.neededText("name"), body.text("description", ""));
      case MAPPING_RULE ->
          new MappingRule(
              0,
              id,
              body.neededText("name"),
              body.neededText("claimName"),
              body.neededText("claimValue"));
    };
  }

  // ---- members

  private void addMembers(RouteTable table, IdentityType holderType, OwnerType memberType) {
    DirectoryOperations operations = DirectoryOperations.of(holderType);
    String members = pathOfOne(holderType) + "/" + plural(memberType);
    String idName = DirectoryItems.idName(memberType);
    Function<Request, Member> member =
        request ->
            new Member(
                holderType,
                request.parameter(holderType.idName()),
                memberType,
                request.parameter(idName));
    table
        .requiring(operations.update())
        .put(
            members + "/{" + idName + "}",
            DirectoryCall.done((request, asker) -> changes.add(asker, member.apply(request))))
        .delete(
            members + "/{" + idName + "}",
            DirectoryCall.done((request, asker) -> changes.remove(asker, member.apply(request))))
        .requiring(operations.readMembers())
        .post(members + "/search", searchOfMembers(holderType, memberType));
  }

  private Handler searchOfMembers(IdentityType holderType, OwnerType memberType) {
    return switch (memberType) {
      case ROLE -> searchOfWhole(holderType, IdentityType.ROLE);
      case MAPPING_RULE -> searchOfWhole(holderType, IdentityType.MAPPING_RULE);
      case USER, CLIENT, GROUP ->
          DirectoryCall.search(
              DirectoryItems.idsOf(memberType),
              (request, asker) ->
                  reads.memberIds(
                      asker, holderType, request.parameter(holderType.idName()), memberType));
    };
  }

  private Handler searchOfWhole(IdentityType holderType, IdentityType memberType) {
    return DirectoryCall.search(
        DirectoryItems.of(memberType),
        (request, asker) ->
            reads.members(asker, holderType, request.parameter(holderType.idName()), memberType));
  }
}
