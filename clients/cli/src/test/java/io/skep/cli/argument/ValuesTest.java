package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer;
import io.skep.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Variables as people type and save them.
class ValuesTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"a":1,}     | line 1, column 8: there is an extra comma
          [1,2,]       | line 1, column 6: there is an extra comma
          {"a":1       | line 1, column 7: it ends too early
          {"a":Ada}    | a string needs double quotes
          {'a':1}      | line 1, column 2:
          {"a":NaN}    | Non-standard token 'NaN'. To set
          {"a":1} {}   | line 1, column 9: there is more text after the value
          [1} | line 1, column 3: Unexpected close marker '}': expected ']'. To set
          """)
  void shouldRefuseABrokenValueWithItsPlace(String value, String words) {
    // when
    Result result = shell.run(List.of("instance", "set", "5", "-s", "order=" + value));

    // then
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().contains(words), result.err());
    assertTrue(result.err().contains("--set-text order="), result.err());
    assertEquals(List.of(), server.requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {~"password": "secret",~} | it is invalid at line 3, column 1: there is an extra comma
          {~"password": secret~}    | it is invalid at line 2
          ["secret"]                | it is a JSON array
          ~                         | it is empty
          """)
  void shouldNameABrokenFileAndNotPrintIt(String lines, String words, @TempDir Path folder)
      throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("order.json"), lines.replace("~", "\r\n"));

    // when
    Result result = shell.run(List.of("start", "order", "-v", "@" + file));

    // then
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().contains("'" + file + "': " + words), result.err());
    assertFalse(result.err().contains("secret"), result.err());
  }
}
