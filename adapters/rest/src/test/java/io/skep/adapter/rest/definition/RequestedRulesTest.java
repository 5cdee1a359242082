package io.skep.adapter.rest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Part;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.http.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestedRulesTest {
  private static final List<Resource> FILES =
      Stream.of("a=b.bpmn", "rates.dmn", "entry.form")
          .map(name -> new Resource(name, new byte[0]))
          .toList();

  @Test
  void shouldPreferTheRulesOfAFileToThoseOfAll() {
    assertEquals(List.of(), RequestedRules.of(List.of(), FILES));
    assertEquals(
        List.of(
            new FileRules("a=b.bpmn", ModelRules.RELEASE_0_4),
            new FileRules("rates.dmn", ModelRules.RELEASE_0_6)),
        RequestedRules.of(List.of("a=b.bpmn=0.4", "0.6"), FILES));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          0.3                         | one of 0.4, 0.5, 0.6, but got '0.3'
          rates.dmn=                  | but got ''
          =0.4                        | none is named ''
          entry.form=0.4              | none is named 'entry.form'
          0.4 0.5                     | for all files, but got 0.4 and 0.5
          rates.dmn=0.4 rates.dmn=0.5 | for 'rates.dmn', but got 0.4 and 0.5
          """)
  void shouldRefuseWhatItCannotHonor(String values, String cause) {
    var problem =
        assertThrows(Problem.class, () -> RequestedRules.of(List.of(values.split(" ")), FILES));

    assertTrue(problem.getMessage().contains(cause), problem::getMessage);
  }

  @Test
  void shouldDistinguishARequestWithAFileNameFromAFileInAPartOfThatName() {
    assertTrue(RequestedRules.isRequest(new Part("rules", "blob", "0.5".getBytes(UTF_8))));
    assertFalse(
        RequestedRules.isRequest(new Part("rules", "a.dmn", "<definitions/>".getBytes(UTF_8))));
  }

  @Test
  void shouldHaveTheCurrentRulesThatTheConsoleKnows() throws IOException {
    String source = Files.readString(Path.of("../../clients/console/src/ui/EarlierRules.tsx"));

    assertTrue(source.contains("CURRENT_RULES = '%s'".formatted(ModelRules.CURRENT.release())));
  }
}
