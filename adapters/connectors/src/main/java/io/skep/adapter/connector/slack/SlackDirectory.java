package io.skep.adapter.connector.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the IDs of the users and channels that a model names.
final class SlackDirectory {
  private static final int PAGE_SIZE = 200;
  private static final int MAX_PAGES = 500;

  private final SlackApi api;

  SlackDirectory(SlackApi api) {
    this.api = api;
  }

  /// The IDs of users, each given as `@name`, as a mail address or as an ID.
  ///
  /// @throws ConnectorException with `users_not_found` unless each name has exactly one user
  List<String> userIds(List<String> users) {
    Map<String, String> named = idsOfNames(users.stream().filter(u -> u.startsWith("@")).toList());
    var ids = new ArrayList<String>();
    for (String user : users) {
      if (user.indexOf('@') > 0) {
        ObjectNode found = api.read("users.lookupByEmail", Trees.object().put("email", user));
        ids.add(found.at("/user/id").asText());
      } else {
        ids.add(named.getOrDefault(user, user));
      }
    }
    return ids;
  }

  /// A username is unique and wins. Users choose their display and full names freely.
  private Map<String, String> idsOfNames(List<String> names) {
    var ids = new HashMap<String, String>();
    if (names.isEmpty()) return ids;
    var wanted = Set.copyOf(names);
    var namesakes = new HashMap<String, Set<String>>();
    scan(
        "users.list",
        Trees.object(),
        "members",
        user -> {
          if (user.path("deleted").asBoolean()) return false;
          String id = user.path("id").asText();
          String username = "@" + user.path("name").asText();
          if (wanted.contains(username)) ids.put(username, id);
          for (String field : List.of("/profile/display_name", "/real_name")) {
            String name = "@" + user.at(field).asText();
            if (wanted.contains(name))
              namesakes.computeIfAbsent(name, _ -> new HashSet<>()).add(id);
          }
          return ids.size() == wanted.size();
        });
    for (String name : names) {
      if (ids.containsKey(name)) continue;
      Set<String> found = namesakes.getOrDefault(name, Set.of());
      if (found.size() != 1) {
        throw api.notFound(
            "users_not_found",
            "Expected one Slack user named '%s', but found %d: use the user's ID or mail address"
                .formatted(name, found.size()));
      }
      ids.put(name, found.iterator().next());
    }
    return ids;
  }

  /// The ID of a channel, whose name may begin with `#`.
  ///
  /// @throws ConnectorException with `channel_not_found` if the token sees no such channel
  String channelId(String name) {
    String bare = name.replaceFirst("^#", "");
    var ids = new ArrayList<String>();
    // Separately, because listing private channels needs a further scope.
    for (String type : List.of("public_channel", "private_channel")) {
      scan(
          "conversations.list",
          Trees.object().put("types", type).put("exclude_archived", true),
          "channels",
          channel ->
              channel.path("name").asText().equals(bare) && ids.add(channel.path("id").asText()));
      if (!ids.isEmpty()) return ids.getFirst();
    }
    throw api.notFound(
        "channel_not_found",
        "Expected a Slack channel named '%s' that the app can see, but found none".formatted(bare));
  }

  /// Reads the pages of a list until its end, or until the visitor returns true.
  private void scan(String method, ObjectNode arguments, String list, Predicate<JsonNode> isLast) {
    arguments.put("limit", PAGE_SIZE);
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      ObjectNode page = api.read(method, arguments);
      for (JsonNode item : page.path(list)) if (isLast.test(item)) return;
      String cursor = page.at("/response_metadata/next_cursor").asText("");
      if (cursor.isEmpty()) return;
      arguments.put("cursor", cursor);
    }
    throw new InputException(
        "Expected at most %d pages from Slack's %s, but there are more: use an ID instead of a name"
            .formatted(MAX_PAGES, method));
  }
}
