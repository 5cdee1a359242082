package io.skep.cli.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.AuthorizationPage;
import io.skep.api.model.GroupPage;
import io.skep.api.model.MappingRulePage;
import io.skep.api.model.RolePage;
import io.skep.api.model.TenantPage;
import io.skep.api.model.UserPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "directory",
    description = {
      "Lists identity data, or the members of a group, role or tenant.",
      "To create users, groups or roles, use the console, the API or the configuration."
    })
public final class Directory implements Runnable {
  private static final String LISTS =
      "users, groups, roles, mapping-rules, tenants, authorizations";

  @Parameters(
      paramLabel = "WHAT",
      description = LISTS + "; or group:ID, role:ID or tenant:ID to list its members")
  private String what;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results per list (default: 100)")
  private int limit = 100;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (what.contains(":")) {
      members(OwnerArgument.holder(what));
      return;
    }
    String none = "There are no %s that you may read".formatted(what);
    switch (what) {
      case "users" -> {
        var answer = sortedBy("username").ask(server, UserPage::new);
        var table = new Table("USERNAME", "NAME", "EMAIL");
        for (var one : answer.items()) table.row(one.username(), one.name(), one.email());
        output.page(answer, answer.page(), table, none);
      }
      case "groups" -> {
        var answer = sortedBy("groupId").ask(server, GroupPage::new);
        var table = new Table("GROUP ID", "NAME", "DESCRIPTION");
        for (var one : answer.items()) table.row(one.groupId(), one.name(), one.description());
        output.page(answer, answer.page(), table, none);
      }
      case "roles" -> {
        var answer = sortedBy("roleId").ask(server, RolePage::new);
        var table = new Table("ROLE ID", "NAME", "DESCRIPTION");
        for (var one : answer.items()) table.row(one.roleId(), one.name(), one.description());
        output.page(answer, answer.page(), table, none);
      }
      case "tenants" -> {
        var answer = sortedBy("tenantId").ask(server, TenantPage::new);
        var table = new Table("TENANT ID", "NAME", "DESCRIPTION");
        for (var one : answer.items()) table.row(one.tenantId(), one.name(), one.description());
        output.page(answer, answer.page(), table, none);
      }
      case "mapping-rules" -> {
        var answer = sortedBy("mappingRuleId").ask(server, MappingRulePage::new);
        var table = new Table("MAPPING RULE ID", "NAME", "CLAIM NAME", "CLAIM VALUE");
        for (var one : answer.items())
          table.row(one.mappingRuleId(), one.name(), one.claimName(), one.claimValue());
        output.page(answer, answer.page(), table, none);
      }
      case "authorizations" -> {
        var answer =
            new Search(what)
                .newestFirst("authorizationKey")
                .limit(limit)
                .ask(server, AuthorizationPage::new);
        output.page(answer, answer.page(), AuthorizationTable.of(answer.items()), none);
      }
      default ->
          throw new Problem.Misuse("Cannot list '%2$s'. Use one of %1$s".formatted(LISTS, what));
    }
  }

  private Search sortedBy(String field) {
    return new Search(what).sorted(field, "ASC").limit(limit);
  }

  private void members(OwnerArgument holder) {
    ObjectNode all = Json.object();
    var table = new Table("MEMBER");
    for (OwnerArgument.Kind kind : holder.kind().members()) {
      var members = new Search(holder.path() + "/" + kind.plural()).all(server);
      all.set(kind.plural(), members);
      for (var one : members) table.wholeRow(new OwnerArgument(kind, kind.idOf(one)));
    }
    if (!output.tookJson(all)) output.table(table, holder + " has no members");
  }
}
