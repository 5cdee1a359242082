package io.skep.cli.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourcesTest {

  @Test
  void shouldListFilesWithTimeAndAuthor() throws IOException {
    try (var api = new FakeApi()) {
      // given
      api.answers(
          "POST /v2/deployed-files/search",
          """
          {"items":[{"kind":"FORM","resourceId":"entry","deploymentTime":"2026-01-02T03:04:05.678Z","deployedBy":"ada"}]}""");

      // when
      var result = api.type("resources", "--kind", "form");

      // then
      assertTrue(result.out().contains("2026-01-02 03:04:05  ada"), result.out());
      assertEquals("FORM", api.requests.getFirst().json().at("/filter/kind").asText());
    }
  }

  @Test
  void shouldSaveIntoTheFolderAndOverwriteNothing(@TempDir Path folder) throws IOException {
    try (var api = new FakeApi()) {
      // given
      api.answers("GET /v2/deployed-files/7", "{\"resourceName\":\"../forms/entry.form\"}");
      api.answers("GET /v2/deployed-files/7/content", "{ \"id\": \"entry\" }");

      // when
      var first = api.type("resources", "--download", "7", "--to", folder.toString());
      var second = api.type("resources", "--download", "7", "--to", folder.toString());

      // then
      assertEquals(0, first.code(), first.err());
      assertEquals("{ \"id\": \"entry\" }", Files.readString(folder.resolve("entry.form")));
      assertEquals(1, second.code());
      assertTrue(second.err().contains("Expected a new file"), second.err());
    }
  }
}
