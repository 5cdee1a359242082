package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.cli.Shell.Result;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The rules of models in exports and imports, also from and to earlier releases.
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

  @ParameterizedTest
  @ValueSource(strings = {"0.4", "0.5"})
  void shouldExportTheRulesOfASourceThatReportsNone(String release) {
    actAs(release);
    export();
    skep.proxy.on("*", skep.forwarding());
    deleteAll();

    importModels("");

    assertEquals(List.of(release, release), deployedRules());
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

  @Test
  void shouldGiveAnEarlierTargetOnlyTheModelsWithItsRules() {
    export();
    deleteAll();
    actAs("0.5");

    Result result = skep.run("instance import '" + file + "' --models-only");

    assertEquals(1, result.code(), result::toString);
    assertContains("rules of release 0.4, but this cluster has only those of 0.5", result.out());
    assertEquals(List.of("rates"), deployed("resourceId"));
    assertFalse(skep.proxy.sent("POST /v2/deployments").getLast().body().contains("\"rules\""));
  }

  /// An earlier release reports no rules, and refuses the filters that it does not know.
  private void actAs(String release) {
    Handler real = skep.forwarding();
    skep.proxy.on(
        "POST /v2/*/search",
        request -> {
          if (request.body().contains("\"rules\"")
              || (release.equals("0.4") && request.body().contains("isWithheld")))
            return Response.problem(400, "Unknown filter");
          Response response = real.handle(request);
          return Response.json(response.status(), response.body().replaceAll(RULES, ""));
        });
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
