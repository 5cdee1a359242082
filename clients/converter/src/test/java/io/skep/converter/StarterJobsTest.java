package io.skep.converter;

import static io.skep.converter.Models.around;
import static io.skep.converter.Models.findings;
import static io.skep.converter.Models.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.converter.Finding.Severity;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StarterJobsTest {
  private static final Converter STARTER =
      new Converter(ConversionOptions.defaults().withStarter(List.of("mail")), Models::refusalOf);

  private static final Resource MODEL =
      around(
          """
          <serviceTask id='x' c:delegateExpression='${mail}'><extensionElements>
            <c:field name='to' expression='${mail.address(customer)}'/>
            <c:executionListener event='start' class='com.example.Audit'/>
            <c:executionListener event='start' class='com.example.Audit'/>
            <c:executionListener event='end' expression='${mail.count()}'/>
          </extensionElements></serviceTask>""");

  private static Conversion convert(Converter converter) {
    return converter.convert(List.of(MODEL)).getFirst();
  }

  private static List<String> jobTypes(Conversion conversion) {
    return Pattern.compile(" type=\"([^\"]*)\"")
        .matcher(text(conversion.resource()))
        .results()
        .map(each -> each.group(1))
        .sorted()
        .toList();
  }

  @Test
  void shouldKeepTheJobTypesOfAPlainConversion() {
    var types = List.of("com.example.Audit", "com.example.Audit-2", "mail", "mail.count");

    assertEquals(types, jobTypes(convert(Models.CONVERTER)));
    assertEquals(types, jobTypes(convert(STARTER)));
  }

  @Test
  void shouldLeaveAStoredPropertyToTheStarterWhichKnowsItsClass() {
    Resource model =
        around("<serviceTask id='x' c:expression='${order.price}' c:resultVariable='price'/>");

    assertEquals(List.of(), jobTypes(Models.CONVERTER.convert(List.of(model)).getFirst()));
    assertEquals(1, jobTypes(STARTER.convert(List.of(model)).getFirst()).size());
  }

  @Test
  @Tag("slow")
  void shouldLeaveCodeAndFieldExpressionsToTheStarter() {
    Conversion conversion = convert(STARTER);

    assertEquals(List.of(), findings(conversion, Severity.HANDWORK));
    assertEquals(List.of(), findings(conversion, Severity.ERROR));
    assertFalse(text(conversion.resource()).contains("ioMapping"));
  }
}
