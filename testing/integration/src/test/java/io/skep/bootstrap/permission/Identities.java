package io.skep.bootstrap.permission;

import java.util.List;
import java.util.Locale;

/// The [Things] of the directory. Each has the id `spare`, and each of its members the id `member`.
final class Identities {
  private static final String SPARE = "spare";
  private static final String MEMBER = "member";

  private enum Kind {
    USER("users", "username", ",\"password\":\"a long password\""),
    GROUP("groups", "groupId", ""),
    ROLE("roles", "roleId", ""),
    TENANT("tenants", "tenantId", ""),
    RULE("mapping-rules", "mappingRuleId", ",\"claimName\":\"a\",\"claimValue\":\"{unique}\"");

    final String path;
    final String idName;
    final String moreFields;

    Kind(String path, String idName, String moreFields) {
      this.path = "/v2/" + path;
      this.idName = idName;
      this.moreFields = moreFields;
    }
  }

  private final Things things;

  Identities(Things things) {
    this.things = things;
  }

  /// Makes those members that have to exist.
  String member() {
    for (Kind kind : List.of(Kind.GROUP, Kind.ROLE, Kind.RULE)) create(kind, MEMBER);
    return MEMBER;
  }

  /// @param name such as `newGroup`; `newFreeGroup` for an id that none has, `newFullGroup` for one
  ///   with members
  String make(String name) {
    Kind kind = Kind.valueOf(name.replaceFirst("^new(Free|Full)?", "").toUpperCase(Locale.ROOT));
    String path = kind.path + "/" + SPARE;
    boolean isFree = name.startsWith("newFree");
    // Passwords take long on purpose.
    if (kind == Kind.USER && !isFree && things.attempt("GET " + path, "").status() == 200)
      return SPARE;
    things.attempt("DELETE " + path, "");
    if (!isFree) create(kind, SPARE);
    if (name.startsWith("newFull")) addMembers(kind, path);
    return SPARE;
  }

  private void create(Kind kind, String id) {
    things.run(
        "POST " + kind.path,
        "{\"%s\":\"%s\",\"name\":\"-\"%s}".formatted(kind.idName, id, kind.moreFields));
  }

  private void addMembers(Kind kind, String path) {
    for (String members : List.of("users", "clients", "mapping-rules"))
      things.run("PUT " + path + "/" + members + "/{member}", "");
    if (kind == Kind.GROUP) things.run("PUT /v2/roles/{member}/groups/" + SPARE, "");
    else things.run("PUT " + path + "/groups/{member}", "");
    if (kind == Kind.TENANT) things.run("PUT " + path + "/roles/{member}", "");
  }
}
