package io.skep.converter;

import static io.skep.converter.Models.around;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.converter.Finding.Severity;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ContinuationsTest {
  private static final Converter STARTER =
      new Converter(ConversionOptions.defaults().withStarter(List.of()));

  private static Resource loop(String attributes) {
    return around(
        """
        <serviceTask id='x' c:class='Add' c:asyncAfter='true'>
          <multiInstanceLoopCharacteristics c:collection='items' %s><extensionElements>
            <c:failedJobRetryTimeCycle>R2/PT1M</c:failedJobRetryTimeCycle>
          </extensionElements></multiInstanceLoopCharacteristics>
        </serviceTask>"""
            .formatted(attributes));
  }

  private static List<String> recorded(Conversion conversion) {
    return Pattern.compile("\"skep\\.camunda7\\.([\\w.]+)\" value=\"([^\"]*)\"")
        .matcher(Models.text(conversion.resource()))
        .results()
        .map(each -> each.group(1) + "=" + each.group(2))
        .toList();
  }

  private static boolean warnsOfConcurrency(Conversion conversion) {
    return Models.findings(conversion, Severity.REVIEW).toString().contains("at the same time");
  }

  @Test
  void shouldRecordContinuationsOnlyForTheStarter() {
    Resource model = loop("c:asyncBefore='true' c:exclusive='false'");

    assertEquals(
        List.of(
            "continuations=true",
            "asyncAfter=true",
            "loop.asyncBefore=true",
            "loop.retryCycle=R2/PT1M",
            "loop.exclusive=false"),
        recorded(STARTER.convert(model)));
    assertEquals(List.of(), recorded(new Converter(ConversionOptions.defaults()).convert(model)));
  }

  @Test
  void shouldWarnOfConcurrentCodeOnlyIfItIsNotExclusive() {
    assertFalse(warnsOfConcurrency(STARTER.convert(loop("c:asyncBefore='true'"))));
    assertTrue(warnsOfConcurrency(STARTER.convert(loop("c:async='true' c:exclusive='false'"))));
  }
}
