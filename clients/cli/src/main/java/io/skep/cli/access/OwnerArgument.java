package io.skep.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.MappingRule;
import io.skep.api.model.Role;
import io.skep.api.model.Tenant;
import io.skep.cli.output.Problem;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// A user, a group or another entry of the directory, as it is typed: `group:sales`.
record OwnerArgument(Kind kind, String id) {
  static final String OWNERS = "user:ID, group:ID, role:ID, client:ID or mapping-rule:ID";

  enum Kind {
    USER,
    GROUP,
    ROLE,
    CLIENT,
    MAPPING_RULE,
    TENANT;

    /// The id of an item in a list of members of this kind.
    String idOf(JsonNode item) {
      var member = new io.skep.api.model.Member(item);
      return switch (this) {
        case USER -> member.username();
        case GROUP -> member.groupId();
        case CLIENT -> member.clientId();
        case ROLE -> new Role(item).roleId();
        case MAPPING_RULE -> new MappingRule(item).mappingRuleId();
        case TENANT -> new Tenant(item).tenantId();
      };
    }

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// As the API's paths have it.
    String plural() {
      return word() + "s";
    }

    List<Kind> members() {
      return switch (this) {
        case GROUP -> List.of(USER, CLIENT, MAPPING_RULE);
        case ROLE -> List.of(USER, GROUP, CLIENT, MAPPING_RULE);
        case TENANT -> List.of(USER, GROUP, ROLE, CLIENT, MAPPING_RULE);
        case USER, CLIENT, MAPPING_RULE -> List.of();
      };
    }
  }

  /// @throws Problem.Misuse if it is not of one of these kinds, or has no id
  static OwnerArgument of(String text, List<Kind> kinds) {
    String[] parts = text.split(":", 2);
    for (Kind kind : kinds)
      if (parts.length == 2 && !parts[1].isEmpty() && kind.word().equalsIgnoreCase(parts[0]))
        return new OwnerArgument(kind, parts[1]);
    List<String> forms = kinds.stream().map(kind -> kind.word() + ":ID").toList();
    throw new Problem.Misuse(
        "Cannot read '%2$s'. Use one of %1$s".formatted(String.join(", ", forms), text));
  }

  /// One that can have permissions.
  static OwnerArgument owner(String text) {
    return of(text, Arrays.stream(Kind.values()).filter(kind -> kind != Kind.TENANT).toList());
  }

  /// One that can have members.
  static OwnerArgument holder(String text) {
    return of(text, List.of(Kind.GROUP, Kind.ROLE, Kind.TENANT));
  }

  /// A constant of the API, which may be typed as `read-process-instance`.
  static String constant(String text) {
    return text.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /// Without a slash before it.
  String path() {
    // A proxy resolves these, so that the call would be about something else.
    if (id.equals(".") || id.equals(".."))
      throw new Problem.Misuse("Use another ID than '%s'".formatted(id));
    return kind.plural() + "/" + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
  }

  ObjectNode asOwner() {
    return Json.object().put("ownerType", kind.name()).put("ownerId", id);
  }

  @Override
  public String toString() {
    return kind.word() + ":" + id;
  }
}
