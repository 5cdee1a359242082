package io.skep.mover.operaton;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The cases are those of `.ci/operaton`, which sees that they also end as they do in Operaton.
@Tag("slow")
final class InstanceReaderTest {
  private static final List<String> NOT_SKETCHED =
      List.of(
          "formatVersion",
          "source",
          "tenantId",
          "id",
          "process",
          "businessId",
          "startedAt",
          "createdAt",
          "retryAt",
          "dueAt");
  private static final String VARIABLES =
      "/variable-instance?deserializeValues=false&processInstanceIdIn=";

  private static RecordedEngine engine;
  private static Source source;

  @BeforeAll
  static void open() throws IOException {
    engine = new RecordedEngine();
    source = engine.open(Map.of());
    source.deployments();
  }

  @AfterEach
  void reset() {
    engine.reset();
  }

  @AfterAll
  static void close() {
    source.close();
    engine.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          scopes        | {variables:{base:100},children:[{outer,variables:{level:2},children:[{a,job:{},variables:{own:20}}]}]}
          parallelLoop  | {variables:{items:[a,b,c]},children:[{each,multiInstance:{size:3},children:[{each,job:{},variables:{item:a,loopCounter:1}},{each,job:{},variables:{item:c,loopCounter:3}}]}]}
          countedLoop   | {variables:{count:3},children:[{each,multiInstance:{size:3},children:[{each,userTask:{candidateGroups:[],candidateUsers:[],priority:50},variables:{loopCounter:2}}]}]}
          asyncInLoop   | {variables:{items:[a,b,c]},children:[{each,multiInstance:{size:3},children:[{each,job:{},variables:{item:b,loopCounter:2}},{each,state:AFTER,variables:{item:c,loopCounter:3}},{each,state:BEFORE,variables:{item:a,loopCounter:1}}]}]}
          parallelJoin  | {children:[{b,job:{}}],tokens:[{gatewayId:join},{gatewayId:join}]}
          asyncJoin     | {children:[{c,job:{}},{join,state:BEFORE}],tokens:[{gatewayId:join}]}
          asyncAfter    | {variables:{n:2},children:[{a,state:AFTER}]}
          beforeGateway | {variables:{n:1},children:[{which,state:BEFORE}]}
          race          | {children:[{first,timers:[{eventId:late}],messages:[{eventId:answered}]}]}
          interrupted   | {timers:[],children:[{stopping,children:[{tidy,job:{}}]}]}
          compensable   | {compensable:[{eventId:flight-undone},{eventId:hotel-undone}],children:[{decide,job:{}}]}
          compensating  | {children:[{undo,compensable:[{eventId:flight-undone},{eventId:hotel-undone}],children:[{unbook,job:{}},{unfly,job:{}}]}]}
          suspendedCall | {children:[{down,called:{suspended:true,children:[{a,job:{}}]}}]}
          failedCall    | {children:[{down,called:{children:[{a,job:{retries:0,incident:{message:No stock}}}]}}]}
          people        | {children:[{approve,userTask:{assignee:bob,candidateGroups:[board,sales],candidateUsers:[cy],dueDate:2040-01-31T09:00:00Z,followUpDate:2040-01-30T09:00:00Z,priority:80},variables:{draft:so far}}]}
          """)
  void shouldReadState(String name, String expected) {
    assertEquals(expected, sketch(read(name).instance()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"types", "incidents", "afterFork", "compensating"})
  void shouldReadAlikeTwiceAndChangeNothing(String name) {
    assertEquals(read(name).instance(), read(name).instance());
    assertEquals(List.of(), engine.changes);
  }

  @Test
  void shouldKeepDatesAndRepetitionsOfTimers() {
    // when
    ObjectNode moved = read("movedTimer").instance();
    ObjectNode cycles = read("cycles").instance();

    // then
    assertEquals(Duration.ofMinutes(255), untilDue(moved));
    assertEquals(Duration.ofHours(3), untilDue(cycles));
    assertEquals("[{eventId:hourly,repetitions:2}]", sketch(cycles.findValue("timers")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"calls", "callsInLoop"})
  void shouldFindCalledInstancesWithoutHistory(String name) {
    // given
    String withHistory = sketch(read(name).instance());
    engine.forgetHistory();

    // when
    Reading reading = read(name);

    // then
    assertEquals(withHistory, sketch(reading.instance()));
    assertNoted(reading, Notes.Kind.WORKED_OUT, "from the order of the IDs");
  }

  @Test
  void shouldTurnTypedVariablesIntoJsonAndDocuments() throws IOException {
    // when
    JsonNode variables = read("types").instance().get("variables");

    // then
    assertEquals("2027-01-31T09:00:00.250Z", variables.get("date").textValue());
    assertEquals("{\"lines\":[1,{\"b\":null}]}", variables.get("json").toString());
    assertEquals("{\"name\":\"Ada\"}", variables.get("object").toString());
    assertEquals("<order id=\"1\"/>", variables.get("xml").textValue());
    assertEquals("letter.txt", variables.at("/file/metadata/fileName").asText());
    assertEquals(
        "Dear Ada", new String(source.document(variables.get("file")).readAllBytes(), UTF_8));
  }

  @Test
  void shouldKeepJavaTypesForTheStarter() {
    try (Source typed = engine.open(Map.of("--starter", List.of("true")))) {
      // given
      typed.deployments();

      // when
      JsonNode variables = engine.read(typed, "types").instance().get("variables");

      // then
      assertEquals("Date", variables.path("date__type").asText());
      assertEquals("Json", variables.path("json__type").asText());
      assertEquals("java.util.ArrayList", variables.path("items__type").asText());
      assertNull(read("types").instance().get("variables").get("date__type"));
    }
  }

  @Test
  void shouldWriteDatesInJavaObjectAsFeelReadsThem() {
    // given
    String date = "2023-11-14T23:13:20.000+0100";
    String string = "2024-01-01T00:00:00.000+0100";
    var variable = (ObjectNode) variable("types", "items");
    variable.put("value", Base64.getEncoder().encodeToString(string.getBytes(UTF_8)));
    engine.tell(
        deserialized(variable), "{\"value\": [{\"due\": \"%s\"}, \"%s\"]}".formatted(date, string));

    // when
    JsonNode items = read("types").instance().at("/variables/items");

    // then
    assertEquals("2023-11-14T23:13:20.000+01:00", items.at("/0/due").asText());
    assertEquals(string, items.at("/1").asText());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"value": {"due": "2023-11-14T23:13:20.000+0100", "id": 1700000000000}} | 2023-11-14T23:13:20.000+01:00 | 0
          {"errorMessage": "Cannot deserialize object"}                           | 1700000000000             | 1
          """)
  void shouldConvertDatesInSpinObjectOrReportThem(String byEngine, String due, int losses) {
    // given
    var variable = (ObjectNode) variable("types", "object");
    variable.put("value", "{\"due\": 1700000000000, \"id\": 1700000000000}");
    engine.tell(deserialized(variable), byEngine);

    // when
    Reading reading = read("types");

    // then
    assertEquals(due, reading.instance().at("/variables/object/due").asText());
    assertEquals(1700000000000L, reading.instance().at("/variables/object/id").longValue());
    assertEquals(
        losses,
        reading.notes().of(Notes.Kind.LOST).stream()
            .filter(note -> note.text().contains("dates in variable 'object'"))
            .count());
  }

  private static String deserialized(JsonNode variable) {
    return "/variable-instance/%s?deserializeValue=true".formatted(variable.get("id").asText());
  }

  @Test
  void shouldKeepBytesOfObjectWhoseClassTheEngineLacks() {
    // given
    String path =
        "/variable-instance/%s?deserializeValue=true"
            .formatted(variable("types", "items").get("id").asText());
    ((ObjectNode) engine.told(path)).put("errorMessage", "Cannot deserialize object");

    // when
    Reading reading = read("types");

    // then
    assertEquals("items.ser", reading.instance().at("/variables/items/metadata/fileName").asText());
    assertNoted(reading, Notes.Kind.LOST, "Cannot deserialize object");
  }

  @Test
  void shouldRefuseDocumentThatHasChangedSinceItsReading() {
    // given
    JsonNode reference = read("types").instance().at("/variables/file");
    engine.tell(
        "/variable-instance/%s/data".formatted(variable("types", "file").get("id").asText()),
        "Dear Bob");

    // when
    var refusal = assertThrows(ClientException.class, () -> source.document(reference));

    // then
    assertEquals(
        "Expected 'letter.txt' to stay as it was read, but it has changed", refusal.getMessage());
  }

  @Test
  void shouldReportTaskDetailsThatAreLost() {
    // given
    ((ObjectNode) engine.told("/task?processInstanceId=" + engine.idOf("people")).get(0))
        .put("delegationState", "PENDING")
        .put("owner", "ada")
        .put("priority", 500);
    ((ObjectNode) engine.told("/external-task?processInstanceId=" + engine.idOf("scopes")).get(0))
        .put("workerId", "w1")
        .put("lockExpirationTime", "2999-01-01T00:00:00.000+0000");

    // when
    Reading people = read("people");

    // then
    assertEquals(100, people.instance().findValue("priority").asInt());
    assertNoted(people, Notes.Kind.LOST, "The delegation by 'ada'");
    assertNoted(read("scopes"), Notes.Kind.LOST, "The result of worker 'w1'");
  }

  @Test
  void shouldReadAgainWhileAnswersDoNotFitTogether() {
    // given
    String path = "/job?processInstanceId=" + engine.idOf("asyncAfter");
    JsonNode jobs = engine.told(path);
    var answers = new ArrayDeque<>(List.of(Json.MAPPER.createArrayNode(), jobs));
    engine.onRequest =
        asked -> {
          if (asked.startsWith(path)) engine.tell(path, answers.remove());
        };

    // when, then
    assertEquals("AFTER", read("asyncAfter").instance().at("/children/0/state").asText());
  }

  @Test
  void shouldRefuseInstanceWhoseAnswersNeverFit() {
    // given
    ((ArrayNode) engine.told("/job?processInstanceId=" + engine.idOf("asyncAfter"))).removeAll();

    // when
    var refusal = assertThrows(ClientException.class, () -> read("asyncAfter"));

    // then
    assertTrue(refusal.getMessage().contains("a token at 'a' has no job"), refusal.getMessage());
  }

  @Test
  void shouldRefuseInstanceWhoseTaskIsHidden() {
    // given
    ((ArrayNode) engine.told("/task?processInstanceId=" + engine.idOf("people"))).removeAll();

    // when
    var refusal = assertThrows(ClientException.class, () -> read("people"));

    // then
    assertTrue(refusal.getMessage().contains("hidden from this user"), refusal.getMessage());
  }

  @Test
  void shouldPassOverInstanceThatHasEnded() {
    // given
    engine.forget("/process-instance/" + engine.idOf("timer"));

    // when, then
    assertNull(read("timer"));
  }

  private static Reading read(String name) {
    return engine.read(source, name);
  }

  private static JsonNode variable(String of, String name) {
    return engine
        .told(VARIABLES + engine.idOf(of))
        .valueStream()
        .filter(each -> each.get("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Duration untilDue(ObjectNode instance) {
    return Duration.between(
        Instant.parse(instance.get("startedAt").asText()),
        Instant.parse(instance.findValue("dueAt").asText()));
  }

  private static void assertNoted(Reading reading, Notes.Kind kind, String part) {
    List<Notes.Note> notes = reading.notes().of(kind);
    assertTrue(notes.stream().anyMatch(note -> note.text().contains(part)), notes::toString);
  }

  /// Without quotes, and without the ids, times and orders that each recording has others of.
  private static String sketch(JsonNode json) {
    if (json.isArray())
      return json.valueStream()
          .map(InstanceReaderTest::sketch)
          .sorted()
          .collect(joining(",", "[", "]"));
    if (!json.isObject()) return json.asText();
    return json.propertyStream()
        .filter(each -> !NOT_SKETCHED.contains(each.getKey()))
        .map(each -> each.getKey() + ":" + sketch(each.getValue()))
        .filter(member -> !member.equals("suspended:false"))
        .map(member -> member.replaceFirst("^elementId:", ""))
        .collect(joining(",", "{", "}"));
  }
}
