package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SearchSchemasTest {
  private static final Path FILE = Path.of("src/main/resources/io/skep/adapter/rest/openapi.yaml");

  @Test
  void shouldDescribeTheFieldsOfEveryEntity() throws IOException {
    // given
    String expected = SearchSchemas.update(Files.readString(FILE));
    if (Boolean.getBoolean("reference.write")) Files.writeString(FILE, expected);

    // when
    String document = Files.readString(FILE);

    // then
    assertIterableEquals(
        expected.lines().toList(),
        document.lines().toList(),
        "openapi.yaml is out of date: run this test with -Dreference.write=true");
  }
}
