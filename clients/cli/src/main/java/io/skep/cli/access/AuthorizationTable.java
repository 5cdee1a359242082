package io.skep.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.StringJoiner;

/// Authorizations as rows.
final class AuthorizationTable {
  private AuthorizationTable() {}

  static Table of(JsonNode authorizations) {
    Table table = table("OWNER");
    for (JsonNode one : authorizations) add(table, party(one, "ownerType", "ownerId"), one);
    return table;
  }

  /// Each with the memberships by which somebody has it.
  static Table ofReasons(JsonNode reasons) {
    Table table = table("FROM");
    for (JsonNode reason : reasons) {
      var through = new StringJoiner(" > ").setEmptyValue("directly");
      JsonNode chain = reason.path("chain");
      for (int i = 1; i < chain.size(); i++) through.add(party(chain.get(i), "type", "id"));
      add(table, through.toString(), reason.path("authorization"));
    }
    return table;
  }

  private static Table table(String whose) {
    return new Table("KEY", whose, "TYPE", "RESOURCE", "PERMISSIONS");
  }

  private static void add(Table table, String whose, JsonNode one) {
    table.wholeRow(
        one.path("predefined").asBoolean() ? "predefined" : Output.text(one, "authorizationKey"),
        whose,
        Output.text(one, "resourceType"),
        one.path(one.hasNonNull("resourcePropertyName") ? "resourcePropertyName" : "resourceId")
            .asText(),
        joined(one.path("permissionTypes")));
  }

  private static String party(JsonNode item, String type, String id) {
    return Output.words(item, type).replace(' ', '-') + ":" + item.path(id).asText();
  }

  static String joined(JsonNode texts) {
    var all = new StringJoiner(", ");
    texts.forEach(each -> all.add(each.asText()));
    return all.toString();
  }
}
