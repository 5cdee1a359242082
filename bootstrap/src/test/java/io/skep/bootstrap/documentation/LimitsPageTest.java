package io.skep.bootstrap.documentation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LimitsPageTest {
  private static final Path FILE = Path.of("../docs/reference/limits.md");

  @Test
  void shouldBeTheSameInTheDocumentation() throws IOException {
    // given
    String page = LimitsPage.markdown();
    if (Boolean.getBoolean("reference.write")) Files.writeString(FILE, page);

    // then
    assertEquals(page, Files.readString(FILE));
  }
}
