package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.access.MaskedVariables;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordMasksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          VARIABLE  | {"name":"email","value":"1","scopeKey":2} | {"name":"email","value":"\\"[masked]\\"","scopeKey":2}
          VARIABLE  | {"name":"emails","value":"1"} | {"name":"emails","value":"1"}
          JOB       | {"variables":{"a":1.50,"email":{"b":[]}},"email":"x"} | {"variables":{"a":1.50,"email":"[masked]"},"email":"x"}
          JOB_BATCH | {"jobs":[{"variables":{}},7,{"variables":{"myIban":"ä"}}]} | {"jobs":[{"variables":{}},7,{"variables":{"myIban":"[masked]"}}]}
          JOB       | {"variables":{"a":{"variables":{"email":1}}}} | {"variables":{"a":{"variables":{"email":1}}}}
          JOB       | {"a":{"variables":["email"]},"variables":{}} | {"a":{"variables":["email"]},"variables":{}}
          """)
  void shouldMaskVariablesAndNothingElse(String valueType, String value, String expected) {
    var masks = new RecordMasks(new MaskedVariables(List.of("email", "*Iban")));
    var record =
        new StoredRecord(
            1,
            -1,
            1,
            0,
            RecordKind.EVENT,
            valueType,
            "CREATED",
            "",
            "",
            0,
            value.getBytes(UTF_8),
            0,
            "",
            0);

    assertEquals(expected, new String(masks.apply(record).value(), UTF_8));
  }
}
