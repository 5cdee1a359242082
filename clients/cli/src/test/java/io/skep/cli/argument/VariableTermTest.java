package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.api.Json;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableTermTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name=Ada          | {"name":"name","value":{"$in":["\\"Ada\\""]}}
          zip == 8001       | {"name":"zip","value":{"$in":["8001","\\"8001\\""]}}
          zip="80*"         | {"name":"zip","value":{"$in":["\\"80*\\""]}}
          zip=8?*           | {"name":"zip","value":{"$like":"8\\\\?*"}}
          zip=*             | {"name":"zip","value":{"$exists":true}}
          zip!=*            | {"name":"zip","value":{"$exists":false}}
          paid!=true        | {"name":"paid","value":{"$notIn":["true","\\"true\\""]}}
          items=[1, 2]      | {"name":"items","value":{"$in":["[1,2]"]}}
          a!=["b,[", 1.50]  | {"name":"a","value":{"$notIn":["[\\"b,[\\",1.50]","\\"b,[\\"","1.50"]}}
          a!=[1, [2]]       | {"name":"a","value":{"$notIn":["[1,[2]]"]}}
          a!=[]             | {"name":"a","value":{"$notIn":["[]"]}}
          amount>=1000      | {"name":"amount","value":{"$gte":"1000"}}
          due<2026-03-01    | {"name":"due","value":{"$lt":"\\"2026-03-01\\""}}
          name=O'Brien      | {"name":"name","value":{"$in":["\\"O'Brien\\""]}}
          first name=A B    | {"name":"first name","value":{"$in":["\\"A B\\""]}}
          name="Doe, J"*    | {"name":"name","value":{"$like":"Doe, J*"}}
          customer.name=a=b | {"path":"customer.name","value":{"$in":["\\"a=b\\""]}}
          """)
  void shouldReadATerm(String term, String entry) {
    assertEquals(entry, VariableTerm.parse(term).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "amount",
        "=1",
        "a=",
        "a=>1",
        "a=<1",
        "a<>1",
        "a~b",
        "not a=1",
        "state!=paid and amount>100",
        "state!=paid or open",
        "state!=paid,open",
        "state!='paid'",
        "state!=“paid”",
        "state!=paid\"",
        "state!=$STATE",
        "'state!=paid'",
        "paid!=True",
        "amount>1,000",
        "amount>1 000",
        "amount>10k",
        "a!=b*",
        "a>true",
        "a>*",
        "a>[1]",
        "a={\"b\":1,}",
        "a=\"b"
      })
  void shouldRefuseWhatItDoesNotUnderstand(String term) {
    var refusal = assertThrows(Problem.Misuse.class, () -> VariableTerm.parse(term));
    assertTrue(
        refusal.getMessage().startsWith("Cannot read '" + term + "'. Use "), refusal::getMessage);
  }

  @Test
  void shouldGiveOneConditionOrRefuseWhateverIsTyped() {
    var random = new SplittableRandom(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    for (int i = 0; i < 5_000; i++) {
      String term = "a" + drawn(random);
      try {
        assertEquals(1, VariableTerm.parse(term).path("value").size(), term);
      } catch (Problem.Misuse refusal) {
        assertTrue(refusal.getMessage().contains(term), term);
      }
    }
  }

  @Test
  void shouldFindExactlyTheTextThatIsQuoted() throws IOException {
    var random = new SplittableRandom(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    for (int i = 0; i < 2_000; i++) {
      String text = drawn(random);
      JsonNode meanings = VariableTerm.parse("a=" + TextNode.valueOf(text)).at("/value/$in");
      assertEquals(1, meanings.size(), text);
      assertEquals(text, Json.MAPPER.readTree(meanings.get(0).asText()).textValue());
    }
  }

  /// The console's tests generate the corpus, and fail if their parser no longer matches it.
  @Test
  void shouldAgreeWithTheConsoleOnEveryTermOfTheCorpus() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("src/test/resources/filter-corpus.jsonl"));
    assertTrue(lines.size() > 500);
    assertAll(
        lines.stream()
            .map(
                line ->
                    () -> {
                      JsonNode expected = Json.MAPPER.readTree(line);
                      assertEquals(expected, resultOf(expected.path("term").asText()));
                    }));
  }

  private static JsonNode resultOf(String term) {
    ObjectNode result = Json.MAPPER.createObjectNode().put("term", term);
    try {
      ObjectNode filter = VariableTerm.parse(term);
      return result.put("reading", FilterReading.ofVariable(filter)).set("filter", filter);
    } catch (Problem.Misuse refusal) {
      return result.put("error", refusal.getMessage());
    }
  }

  @Test
  void shouldNeverReadTwoConditionsAsOne() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 2_000; i++) {
      String joint = any(random, " and ", " OR ", ",", ", ", ";", " && ", "&", "||", " ", "\n");
      String term = condition(random) + joint + condition(random);
      assertThrows(
          Problem.Misuse.class,
          () -> VariableTerm.parse(term),
          "-DfirstSeed=" + seed + ": " + term);
    }
  }

  private static String condition(SplittableRandom random) {
    return any(random, "state", "a.b")
        + any(random, "=", "!=", " > ", "<=")
        + any(random, "paid", "5", "\"a b\"", "New York", "true", "2026-03-01", "[1]");
  }

  private static String any(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String drawn(SplittableRandom random) {
    String signs = "===!<>~\"*?\\{}[],:. \n19eé-";
    var text = new StringBuilder();
    for (int i = random.nextInt(8); i > 0; i--)
      text.append(signs.charAt(random.nextInt(signs.length())));
    return text.toString();
  }
}
