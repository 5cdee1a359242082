package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.cli.StubServer.Handler;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The rules of models in exports and imports.
@Tag("slow")
@Tag("migration")
class ImportedRulesTest {
  private static final String RULES = ",\"rules\":\"[\\d.]+\"";

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;
  private Path file;

  @BeforeEach
  void deploy() {
    skep.shell.variables.put("XDG_STATE_HOME", folder.toString());
    file = folder.resolve("export.jsonl");
    skep.deploy(Models.ORDER, "--rules 0.4");
    skep.deploy(Models.RATE, "--rules 0.5");
  }

  @Test
  void shouldKeepTheRulesOfProcessesAndDecisions() {
    export();
    deleteAll();

    importModels("");

    assertEquals(List.of("0.4", "0.5"), deployedRules());
    assertContains("2 already here", importModels(""));
    assertContains("Remove --rules", skep.run("instance import '" + file + "' --rules 0.4").err());
  }

  @Test
  void shouldRefuseASourceThatReportsNoRules() {
    Handler real = skep.forwarding();
    skep.proxy.on(
        "POST /v2/deployed-files/search",
        request -> Response.json(200, real.handle(request).body().replaceAll(RULES, "")));

    assertContains(
        "runs a release before 0.6. Upgrade it first",
        skep.fails("instance export --models all -o '" + file + "'"));
  }

  @Test
  void shouldSayWhichRulesItAssumesForAnEarlierExport() throws IOException {
    export();
    Files.writeString(file, Files.readString(file).replaceAll(RULES, ""));
    deleteAll();

    assertContains("add --rules 0.4", importModels(""));
    assertEquals(List.of("0.5", "0.5"), deployedRules());

    deleteAll();
    assertFalse(importModels("--rules 0.4").contains("--rules"));
    assertEquals(List.of("0.4", "0.4"), deployedRules());
  }

  private void export() {
    skep.ok("instance export --models all -o '" + file + "'");
  }

  private String importModels(String options) {
    return skep.ok("instance import '" + file + "' --models-only " + options);
  }

  private void deleteAll() {
    for (String key : deployed("resourceKey"))
      skep.post("/v2/resources/" + key + "/deletion", "{}");
  }

  private List<String> deployedRules() {
    return deployed("rules");
  }

  private List<String> deployed(String field) {
    return skep.post("/v2/deployed-files/search", "{'filter':{'state':'ACTIVE'}}")
        .get("items")
        .valueStream()
        .map(item -> item.get(field).asText())
        .sorted()
        .toList();
  }
}
