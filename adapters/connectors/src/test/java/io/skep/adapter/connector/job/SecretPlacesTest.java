package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.bpmn.description.DescriptionScan;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.SecretText;
import io.skep.domain.Seeds;
import io.skep.domain.engine.Tenants;
import io.skep.port.out.secret.FakeSecretStore;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretPlacesTest {
  private static final String REFERENCE = "{{secrets.A}}";

  private final SecretText secrets =
      new SecretText(new FakeSecretStore().put("A", "!"), Tenants.DEFAULT, new Redaction());

  /// `A` is the reference, and `!` its value. Each text of the job's input is the reference.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          a: A ; b: =data                                      | {'a': '!', 'b': 'A'}
          a.x: A ; a.y: =data                                  | {'a': {'x': '!', 'y': 'A'}}
          a: ={x: 'A', 'y-z': data, w: {v: 'A', u: data}}      | {'a': {'x': '!', 'y-z': 'A', 'w': {'v': '!', 'u': 'A'}}}
          a: =[{x: 'A'}, {x: data}]                            | {'a': [{'x': '!'}, {'x': 'A'}]}
          a: ={x: f(1, 'A'), y: 'a, b: }' + data}              | {'a': {'x': '!', 'y': 'A'}}
          a: ={x: for i in l, j in m return 'A', y: data}      | {'a': {'x': ['!'], 'y': 'A'}}
          a: ={x: data /* 'A' */, my key: 'A'} // 'A'          | {'a': {'x': 'A', 'my key': '!'}}
          a: ={x: 'A', y: 'Bearer ' + x, z: data.x}            | {'a': {'x': '!', 'y': '!', 'z': 'A'}}
          a: =if c then {x: 'A'} else {y: data}                | {'a': {'y': '!'}}
          t.p: A ; t.q: =data ; a: =t.p ; b: =t.q ; c: ='x' + t.p | {'a': '!', 'b': 'A', 'c': '!'}
          t: ={p: 'A', q: data} ; a: =t                        | {'a': {'p': '!', 'q': 'A'}}
          a: A ; a: =a + '/x'                                  | {'a': '!'}
          a: A ; a: =data                                      | {'a': 'A'}
          a.p: A ; a.t: =if c then p else null ; b: =p         | {'a': {'p': '!', 't': '!'}, 'b': 'A'}
          a.b.p: A ; a.b.c.t: =p ; a.u: =p                     | {'a': {'b': {'p': '!', 'c': {'t': '!'}}, 'u': 'A'}}
          p: A ; a.p: =data ; a.t: =p                          | {'p': '!', 'a': {'p': 'A', 't': 'A'}}
          a: ={p: 'A'} ; a.t: =p                               | {'a': {'p': '!', 't': 'A'}}
          a.p: A ; a: =data ; a.t: =p                          | {'a': {'p': 'A', 't': 'A'}}
          a.p: =data ; a.p.x: A ; a.t: =p                      | {'a': {'p': {'x': '!'}, 't': {'x': 'A'}}}
          a: =t ; t: A                                         | {'a': 'A'}
          a: ='{{secrets.' + name + '}}'                       | {'a': 'A'}
          a: =secrets.A ; b: =camunda.secrets.A                | {'a': 'A', 'b': 'A'}
          """)
  void shouldFillOnlyTheFieldsThatNameASecret(String mappings, String expected) {
    // given
    DeclaredInputs inputs = DeclaredInputs.NONE;
    for (String mapping : mappings.replaceAll("(?<![.\\w])A", REFERENCE).split(" ; ", -1)) {
      String[] parts = mapping.split(": ", 2);
      inputs = inputs.with(parts[0], parts[1].replace('\'', '"'));
    }

    // when
    JsonNode filled = inputs.places().fill(json(expected.replaceAll("[A!]", REFERENCE)), secrets);

    // then
    assertEquals(json(expected.replace("A", REFERENCE)), filled);
  }

  @Test
  void shouldTakeAnyTextAndNeverFillAnotherTarget() {
    List<String> pieces =
        List.of(
            "{",
            "}",
            "[",
            "]",
            "(",
            ")",
            ",",
            ":",
            ".",
            "\"",
            "\\",
            "`",
            "//",
            "/*",
            " ",
            "a",
            "for",
            " in ",
            "\"" + REFERENCE + "\"");
    Seeds.of(
        2_000,
        random -> {
          var source = new StringBuilder("=");
          for (int i = random.nextInt(16); i > 0; i--)
            source.append(pieces.get(random.nextInt(pieces.size())));

          SecretPlaces places =
              DeclaredInputs.NONE.with("a", source.toString()).with("b", "=data").places();

          assertFalse(
              places.fill(json("{'b': '" + REFERENCE + "'}"), secrets).toString().contains("!"));
        });
  }

  @Test
  void shouldFindTheLocalVariablesOfEachElement() {
    // given
    String model =
        """
        <b:definitions xmlns:b="http://www.omg.org/spec/BPMN/20100524/MODEL"
            xmlns:z="http://camunda.org/schema/zeebe/1.0" xmlns:o="urn:other"><b:process id="p">
          <b:subProcess id="outer">
            <b:extensionElements><z:ioMapping><z:input target="body" source="x"/></z:ioMapping></b:extensionElements>
            <b:serviceTask id="task">
              <b:extensionElements>
                <z:ioMapping><z:input target="authentication.type"/><z:output target="result" source="=1"/></z:ioMapping>
                <o:input target="headers"/>
              </b:extensionElements>
              <b:multiInstanceLoopCharacteristics id="loop"><b:extensionElements>
                <z:loopCharacteristics inputCollection="=urls" inputElement="url"/>
              </b:extensionElements></b:multiInstanceLoopCharacteristics>
            </b:serviceTask>
          </b:subProcess>
        </b:process></b:definitions>""";

    // when
    var all = DeclaredInputs.allOf(DescriptionScan.of(model.getBytes(UTF_8)));

    // then
    assertEquals(Set.of("outer", "task"), all.keySet());
    assertEquals(Set.of("authentication", "url"), all.get("task").places().members().keySet());
  }
}
