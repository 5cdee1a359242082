package io.skep.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "directory",
    description = "Lists users, groups and the like, or the members of one.")
public final class Directory implements Runnable {
  private static final String LISTS =
      "users, groups, roles, mapping-rules, tenants, authorizations";

  @Parameters(
      paramLabel = "WHAT",
      description = LISTS + "; or group:ID, role:ID or tenant:ID for all its members")
  private String what;

  @Option(names = "--limit", paramLabel = "N", description = "How many of a list at most: 100")
  private int limit = 100;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (what.contains(":")) {
      members(Party.holder(what));
      return;
    }
    switch (what) {
      case "users" -> list("username", "name", "email");
      case "groups" -> list("groupId", "name", "description");
      case "roles" -> list("roleId", "name", "description");
      case "tenants" -> list("tenantId", "name", "description");
      case "mapping-rules" -> list("mappingRuleId", "name", "claimName", "claimValue");
      case "authorizations" -> {
        JsonNode answer = new Search(what).newestFirst("authorizationKey").limit(limit).ask(server);
        output.page(answer, AuthorizationTable.of(answer.path("items")), "There are no " + what);
      }
      default ->
          throw new Problem.Misuse("Expected one of %s, but got '%s'".formatted(LISTS, what));
    }
  }

  private void list(String... names) {
    List<String> fields = List.of(names);
    JsonNode answer = new Search(what).sorted(fields.getFirst(), "ASC").limit(limit).ask(server);
    var table = new Table(fields.stream().map(Directory::heading).toArray(String[]::new));
    Output.fill(table, answer, fields);
    output.page(answer, table, "There are no " + what);
  }

  private static String heading(String field) {
    return field.replaceAll("(?=[A-Z])", " ").toUpperCase(Locale.ROOT);
  }

  private void members(Party holder) {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    for (Party.Kind kind : holder.kind().members())
      all.set(kind.plural(), new Search(holder.path() + "/" + kind.plural()).all(server));
    if (output.tookJson(all)) return;
    var table = new Table("MEMBER");
    for (Party.Kind kind : holder.kind().members())
      for (JsonNode one : all.path(kind.plural()))
        table.wholeRow(new Party(kind, one.path(kind.idField()).asText()).toString());
    if (table.isEmpty()) output.say("%s has no members", holder);
    else output.table(table);
  }
}
