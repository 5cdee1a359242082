package io.skep.camunda7.identity;

import io.skep.camunda7.api.EngineApi;
import java.util.Map;

/// A `UserQuery`.
final class UserSearch extends DirectorySearch {
  UserSearch(EngineApi api, Directory directory) {
    super(api, directory, "{user}");
  }

  @Override
  protected Object result(Map<String, Object> row) {
    return entity(
        "UserEntity",
        row,
        Map.of(
            "setFirstName", "first_",
            "setLastName", "last_",
            "setEmail", "email_",
            "setDbPassword", "pwd_",
            "setSalt", "salt_"));
  }

  public Object userId(String id) {
    return where("id_ = ?", id);
  }

  public Object userIdIn(String[] ids) {
    return whereIdIn(ids);
  }

  public Object userFirstName(String name) {
    return where("first_ = ?", name);
  }

  public Object userFirstNameLike(String pattern) {
    return whereLike("first_", pattern);
  }

  public Object userLastName(String name) {
    return where("last_ = ?", name);
  }

  public Object userLastNameLike(String pattern) {
    return whereLike("last_", pattern);
  }

  public Object userEmail(String email) {
    return where("email_ = ?", email);
  }

  public Object userEmailLike(String pattern) {
    return whereLike("email_", pattern);
  }

  public Object memberOfGroup(String groupId) {
    return where("id_ in (select user_id_ from {membership} where group_id_ = ?)", groupId);
  }

  public Object orderByUserId() {
    return orderByColumn("id_");
  }

  public Object orderByUserFirstName() {
    return orderByColumn("first_");
  }

  public Object orderByUserLastName() {
    return orderByColumn("last_");
  }

  public Object orderByUserEmail() {
    return orderByColumn("email_");
  }
}
