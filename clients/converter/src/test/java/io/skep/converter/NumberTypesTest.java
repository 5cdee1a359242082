package io.skep.converter;

import static io.skep.converter.Models.around;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberTypesTest {
  private static final Converter STARTER =
      new Converter(ConversionOptions.defaults().withStarter(List.of()));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ${nights * 2}         | true
          ${7}                  | true
          ${late ? -fee : none} | true
          ${late ? fee : none}  | true
          ${fees.get(kind)}     | true
          ${now()}              | true
          ${fees.size()}        | false
          ${nights > 2}         | false
          ${nights} nights      | false
          """)
  void shouldLeaveNumbersThatBecomeVariablesToTheApplication(String source, boolean needsJob) {
    String parameter =
        "<userTask id='x'><extensionElements><c:inputOutput><c:%1$sParameter name='v'>%2$s</c:%1$sParameter></c:inputOutput></extensionElements></userTask>";
    for (String element :
        List.of(
            "<serviceTask id='x' c:expression='%s' c:resultVariable='v'/>".formatted(source),
            parameter.formatted("input", source),
            parameter.formatted("output", source))) {
      assertEquals(needsJob, hasJob(STARTER, element), element);
      assertFalse(hasJob(new Converter(ConversionOptions.defaults()), element), element);
    }
  }

  private static boolean hasJob(Converter converter, String element) {
    String text = Models.text(converter.convert(around(element)).resource());
    return text.contains("taskDefinition") || text.contains("executionListener");
  }
}
