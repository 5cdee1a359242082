package io.skep.camunda7.further;

import static io.skep.camunda7.further.Run.row;
import static io.skep.camunda7.further.Run.rows;

import java.util.List;

/// The calls for users and groups.
final class Users {
  private Users() {}

  static void use(Run run) {
    var identity = run.engine().getIdentityService();
    for (String id : List.of("ada", "bob", "eve")) {
      var user = identity.newUser(id);
      user.setEmail(id + "@example.com");
      user.setPassword("secret");
      identity.saveUser(user);
    }
    identity.saveGroup(identity.newGroup("managers"));
    identity.createMembership("ada", "managers");
    identity.createMembership("eve", "managers");
    identity.deleteUser("eve");
    var ada = identity.createUserQuery().userId("ada").singleResult();
    var stale = identity.createUserQuery().userId("ada").singleResult();
    ada.setFirstName("Ada");
    identity.saveUser(ada);

    run.refused("stale", () -> identity.saveUser(stale));
    run.refused("duplicate", () -> identity.saveUser(identity.newUser("ada")));
    run.refused("no group", () -> identity.createMembership("ada", "missing"));
    run.note(
        "members",
        () ->
            rows(
                identity.createUserQuery().memberOfGroup("managers").list(),
                each -> row(each.getId(), each.getFirstName())));
    run.note(
        "page",
        () ->
            identity
                .createUserQuery()
                .userEmailLike("%@example.com")
                .orderByUserId()
                .desc()
                .listPage(0, 1)
                .getFirst()
                .getId());
    run.note("groups", () -> identity.createGroupQuery().groupMember("bob").count());
    run.note(
        "passwords",
        () ->
            row(
                identity.checkPassword("ada", "secret"),
                identity.checkPassword("bob", "wrong"),
                identity.checkPassword("missing", "secret")));
  }
}
