package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A message for the user of a command says what is wrong or what to do. "Expected X, but Y" is for
/// the rejections of the API, and for internal errors.
class AdviceTest {
  private static final Pattern EXPECTATION =
      Pattern.compile(
          "(new Illegal\\w+Exception\\(\\s*)?\"((?:[^\"\\n]*[.?] )?Expected [^\"\\n]*)");

  @ParameterizedTest
  @ValueSource(strings = {"src/main/java", "../devtools/src/main/java"})
  void shouldStateNoExpectationToTheUser(String sources) throws IOException {
    var found = new ArrayList<String>();
    try (Stream<Path> files = Files.walk(Path.of(sources))) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        for (String text : expectationsIn(Files.readString(file)))
          found.add(file.getFileName() + ": " + text);
    }

    assertEquals(List.of(), found, "Write advice, such as \"Add --yes to confirm\"");
  }

  @Test
  void shouldFindAnExpectationExceptInAnInternalError() {
    String source =
        """
        throw new Problem.Misuse("Cancel? Expected --yes, but it is missing");
        throw new IllegalStateException("Expected a reader, but there is none");
        """;

    assertEquals(List.of("Cancel? Expected --yes, but it is missing"), expectationsIn(source));
  }

  private static List<String> expectationsIn(String source) {
    return EXPECTATION
        .matcher(source)
        .results()
        .filter(each -> each.group(1) == null)
        .map(each -> each.group(2))
        .toList();
  }
}
