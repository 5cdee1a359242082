package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Requests the rules of versions, and shows them.
@Tag("slow")
@Tag("cli")
class RulesCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;
  private String deploy;

  @BeforeEach
  void writeModels() throws IOException {
    Files.writeString(folder.resolve("order.bpmn"), Models.ORDER);
    Files.writeString(folder.resolve("rate.dmn"), Models.RATE);
    deploy = "deploy '" + folder + "' ";
  }

  @Test
  void shouldMoveAnUnchangedFileToOtherRulesOnlyOnRequest() {
    skep.ok(deploy + "--rules 0.4 --rules rate.dmn=0.5");
    assertContains("unchanged", skep.ok(deploy));
    assertContains("unchanged", skep.ok(deploy + "--rules order.bpmn=0.4"));

    skep.ok(deploy + "--rules '" + folder.resolve("order.bpmn") + "=0.6'");

    assertEquals(List.of("1 0.4", "2 0.6"), versions("process-definitions", "{}"));
    assertEquals(List.of("1 0.5", "2 0.5"), versions("decision-definitions", "{}"));
    assertEquals(List.of("1 0.5", "2 0.5"), versions("decision-requirements", "{}"));
    assertEquals(List.of("1 0.4", "1 0.5", "2 0.5", "2 0.6"), versions("deployed-files", "{}"));
    assertEquals(List.of("1 0.4"), versions("process-definitions", "{'rules':{'$neq':'0.6'}}"));
  }

  @Test
  void shouldListOnlyRulesThatAreNotTheCurrentOnes() {
    skep.ok(deploy);
    assertFalse((skep.ok("process list") + skep.ok("process list-files")).contains("RULES"));

    skep.ok(deploy + "--rules 0.5");

    for (String list : List.of("process list --all-versions", "process list-files order")) {
      List<String> rows = rows(skep.ok(list));
      assertTrue(rows.getFirst().endsWith("KEY RULES"), rows::toString);
      assertEquals(1, rows.stream().filter(row -> row.endsWith("# 0.5")).count(), rows::toString);
      assertEquals(1, rows.stream().filter(row -> row.strip().endsWith("#")).count());
    }
  }

  @Test
  void shouldDeployNothingForRulesThatAreUnknownOrContradictAFile() throws IOException {
    String property =
        "<extensionElements><zeebe:properties><zeebe:property name='skep.rules' value='0.4'/></zeebe:properties></extensionElements>";
    Files.writeString(
        folder.resolve("order.bpmn"), Models.process("order", property, Models.task("pay")));

    assertContains("one of 0.4, 0.5, 0.6, but got '1'", skep.fails(deploy + "--rules 1"));
    assertContains(
        "'order.bpmn': the request has the rules 0.6, but the property 'skep.rules' selects 0.4",
        skep.fails(deploy + "--rules 0.6"));

    assertEquals(List.of(), versions("deployed-files", "{}"));
    skep.ok(deploy + "--rules 0.4");
  }

  @Test
  void shouldWarnOfAMigrationToOtherRules() {
    skep.ok(deploy + "--rules 0.4");
    String key = skep.start("order");
    skep.ok(deploy + "--rules 0.6");

    Result preview = skep.run("instance migrate " + key + " --dry-run");

    assertEquals(0, preview.code(), preview::toString);
    assertContains("the target has the rules of release 0.6 instead of 0.4", preview.err());
  }

  private List<String> versions(String entity, String filter) {
    JsonNode page = skep.post("/v2/" + entity + "/search", "{'filter':" + filter + "}");
    return page.get("items")
        .valueStream()
        .map(item -> item.get("version") + " " + item.get("rules").asText())
        .sorted()
        .toList();
  }
}
