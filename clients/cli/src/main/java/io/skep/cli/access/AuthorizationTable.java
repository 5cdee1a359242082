package io.skep.cli.access;

import io.skep.api.model.Authorization;
import io.skep.api.model.ExplanationReason;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.StringJoiner;

/// Authorizations as rows.
final class AuthorizationTable {
  private AuthorizationTable() {}

  static Table of(List<Authorization> authorizations) {
    Table table = table("OWNER");
    for (var one : authorizations) add(table, party(one.ownerType(), one.ownerId()), one);
    return table;
  }

  /// Lists each authorization with the memberships through which the owner has it.
  static Table ofReasons(List<ExplanationReason> reasons) {
    Table table = table("FROM");
    for (var reason : reasons) {
      var through = new StringJoiner(" > ").setEmptyValue("directly");

      reason.chain().stream().skip(1).forEach(link -> through.add(party(link.type(), link.id())));
      add(table, through.toString(), reason.authorization());
    }
    return table;
  }

  private static Table table(String whose) {
    return new Table("KEY", whose, "TYPE", "RESOURCE", "PERMISSIONS");
  }

  private static void add(Table table, String whose, Authorization one) {
    table.wholeRow(
        one.predefined() ? "predefined" : one.authorizationKey(),
        whose,
        one.resourceType(),
        one.hasResourcePropertyName() ? one.resourcePropertyName() : one.resourceId(),
        String.join(", ", one.permissionTypes()));
  }

  private static String party(String type, String id) {
    return Output.words(type).replace(' ', '-') + ":" + id;
  }
}
