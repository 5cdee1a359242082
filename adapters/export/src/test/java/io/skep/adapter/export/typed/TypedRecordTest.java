package io.skep.adapter.export.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.camunda.zeebe.protocol.record.RecordValue;
import io.camunda.zeebe.protocol.record.ValueType;
import io.camunda.zeebe.protocol.record.ValueTypeMapping;
import io.camunda.zeebe.protocol.record.intent.DeploymentIntent;
import io.camunda.zeebe.protocol.record.intent.Intent;
import io.camunda.zeebe.protocol.record.intent.JobIntent;
import io.camunda.zeebe.protocol.record.value.DeploymentRecordValue;
import io.camunda.zeebe.protocol.record.value.JobKind;
import io.camunda.zeebe.protocol.record.value.JobRecordValue;
import io.skep.adapter.export.stream.JsonBytes;
import io.skep.adapter.export.stream.RecordKind;
import io.skep.adapter.export.stream.StoredRecord;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TypedRecordTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static TypedRecord record(String valueType, String intent, String value) {
    var stored =
        new StoredRecord(
            17,
            16,
            5,
            1000,
            RecordKind.EVENT,
            valueType,
            intent,
            "",
            "",
            value.hashCode(),
            value.getBytes(UTF_8),
            0,
            "",
            0);
    var types = RecordTypes.of(RecordKind.EVENT, valueType, intent);
    return new TypedRecords(2, "8.6.0").of(stored, types);
  }

  @Test
  void shouldSayWhatAJobSays() {
    // given
    var record =
        record(
            "JOB",
            "CREATED",
            "{\"type\":\"mail\",\"retries\":3,\"deadline\":1797775372815,\"jobKind\":\"EXECUTION_LISTENER\","
                + "\"customHeaders\":{\"to\":\"me\"},\"variables\":{\"a\":[1,{\"b\":null}]},\"ours\":1}");

    // when
    var job = assertInstanceOf(JobRecordValue.class, record.getValue());

    // then
    assertEquals(JobIntent.CREATED, record.getIntent());
    assertEquals(ValueType.JOB, record.getValueType());
    assertEquals("mail", job.getType());
    assertEquals(3, job.getRetries());
    assertEquals(1797775372815L, job.getDeadline());
    assertEquals(JobKind.EXECUTION_LISTENER, job.getJobKind());
    assertEquals(Map.of("to", "me"), job.getCustomHeaders());
    assertEquals("[1, {b=null}]", job.getVariables().get("a").toString());
    assertEquals("", job.getWorker());
    assertEquals(-1, job.getElementInstanceKey());
    assertEquals(List.of(), List.copyOf(job.getChangedAttributes()));
    assertEquals("", job.getResult().getDeniedReason());
    assertSame(record, record.copyOf());
  }

  @Test
  void shouldSayWhatListsHold() {
    // given
    var record =
        record(
            "DEPLOYMENT",
            "CREATED",
            "{\"processesMetadata\":[{\"bpmnProcessId\":\"order\",\"version\":2}],"
                + "\"resources\":[{\"resource\":\"aGk=\",\"resourceName\":\"a.bpmn\"}]}");

    // when
    var deployment = assertInstanceOf(DeploymentRecordValue.class, record.getValue());

    // then
    assertEquals(DeploymentIntent.CREATED, record.getIntent());
    assertEquals("order", deployment.getProcessesMetadata().getFirst().getBpmnProcessId());
    assertEquals(2, deployment.getProcessesMetadata().getFirst().getVersion());
    assertEquals("", deployment.getProcessesMetadata().getFirst().getVersionTag());
    assertEquals("hi", new String(deployment.getResources().getFirst().getResource(), UTF_8));
  }

  static List<ValueType> valueTypes() {
    return ValueTypeMapping.getAcceptedValueTypes().stream()
        .filter(TypedRecordTest::isWhole)
        .toList();
  }

  /// Values of users and roles name classes that this program does without.
  private static boolean isWhole(ValueType type) {
    try {
      return !Property.of(ValueTypeMapping.get(type).getValueClass()).isEmpty();
    } catch (NoClassDefFoundError e) {
      return false;
    }
  }

  /// They are in a jar that is not under the Apache licence, and so not in ours.
  @Test
  void shouldDoWithoutClassesThatMayNotBePassedOn() {
    assertThrows(
        ClassNotFoundException.class,
        () -> Class.forName("io.camunda.zeebe.protocol.record.value.PermissionType"));
  }

  /// Exporters may ask for anything, and some refuse JSON with fields that they do not know.
  @ParameterizedTest
  @MethodSource("valueTypes")
  @Tag("slow")
  void shouldHaveWhatTheProtocolHasAndNothingElse(ValueType type) throws Exception {
    // given
    var record = record(type.name(), "NONE", "{\"ours\":1}");

    // when
    RecordValue value = record.getValue();
    JsonNode json = JSON.readTree(record.toJson());

    // then
    var names = new TreeSet<String>();
    json.get("value").fieldNames().forEachRemaining(names::add);
    assertEquals(
        Property.of(RecordTypes.of(RecordKind.EVENT, type.name(), "").valueClass()).keySet(),
        names);
    for (Method method : value.getClass().getInterfaces()[0].getMethods())
      if (Property.nameOf(method) != null) method.invoke(value);
    assertEquals(json.get("value"), JSON.readTree(value.toJson()));
    var whole = new JsonBytes(0);
    record.writeWhole(whole);
    assertEquals(1, JSON.readTree(whole.toString()).at("/value/ours").asInt());
  }

  @Test
  void shouldStandForWhatTheProtocolDoesNotHave() {
    // when
    var record = record("CONDITION_SUBSCRIPTION", "CREATED", "{\"ours\":1}");

    // then
    assertEquals(ValueType.SBE_UNKNOWN, record.getValueType());
    assertEquals(Intent.UNKNOWN, record.getIntent());
    assertNotNull(record.getValue().toString());
    assertEquals(Intent.UNKNOWN, record("JOB", "NAPPED", "{}").getIntent());
  }

  @Test
  void shouldCompareValues() {
    // then
    assertEquals(
        record("JOB", "CREATED", "{}").getValue(), record("JOB", "CREATED", "{}").getValue());
    assertNotEquals(
        record("JOB", "CREATED", "{}").getValue(),
        record("JOB", "CREATED", "{\"retries\":1}").getValue());
  }

  @Test
  @Tag("slow")
  void shouldGiveLongNamesAndDeepAndHugeValues() {
    // given
    String name = "n".repeat(60_000);
    String variables =
        "{\"%s\":1,\"deep\":%s,\"number\":%s,\"text\":\"%s\"}"
            .formatted(
                name,
                "[".repeat(1_500) + "]".repeat(1_500),
                "9".repeat(5_000),
                "t".repeat(20_000_001));

    // when
    var job =
        (JobRecordValue) record("JOB", "CREATED", "{\"variables\":" + variables + "}").getValue();

    // then
    assertEquals(1, job.getVariables().get(name));
    assertInstanceOf(List.class, job.getVariables().get("deep"));
    assertEquals("9".repeat(5_000), job.getVariables().get("number").toString());
    assertEquals(20_000_001, job.getVariables().get("text").toString().length());
  }

  @Test
  void shouldLeaveOutOnlyItsOwnMembersWhateverTextsHold() throws Exception {
    var random = new SplittableRandom(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    for (int i = 0; i < 500; i++) {
      // given
      var text = new StringBuilder();
      random.ints(random.nextInt(8), 0, 9).forEach(at -> text.append("\"\\{}[],:ä".charAt(at)));
      var variables = Map.of(text.toString(), List.of(text.toString(), Map.of("ours", 1)));
      var value =
          JSON.createObjectNode().putPOJO("ours", variables).putPOJO("variables", variables);

      // when
      var job =
          (JobRecordValue) record("JOB", "CREATED", JSON.writeValueAsString(value)).getValue();

      // then
      assertEquals(variables, job.getVariables());
      assertEquals(0, JSON.readTree(job.toJson()).path("ours").size());
    }
  }
}
