package io.skep.camunda7.identity;

import io.skep.camunda7.api.EngineApi;
import java.util.Map;

/// A `GroupQuery`.
final class GroupSearch extends DirectorySearch {
  GroupSearch(EngineApi api, Directory directory) {
    super(api, directory, "{group}");
  }

  @Override
  protected Object result(Map<String, Object> row) {
    return entity("GroupEntity", row, Map.of("setName", "name_", "setType", "type_"));
  }

  public Object groupId(String id) {
    return where("id_ = ?", id);
  }

  public Object groupIdIn(String[] ids) {
    return whereIdIn(ids);
  }

  public Object groupName(String name) {
    return where("name_ = ?", name);
  }

  public Object groupNameLike(String pattern) {
    return whereLike("name_", pattern);
  }

  public Object groupType(String type) {
    return where("type_ = ?", type);
  }

  public Object groupMember(String userId) {
    return where("id_ in (select group_id_ from {membership} where user_id_ = ?)", userId);
  }

  public Object orderByGroupId() {
    return orderByColumn("id_");
  }

  public Object orderByGroupName() {
    return orderByColumn("name_");
  }

  public Object orderByGroupType() {
    return orderByColumn("type_");
  }
}
