package io.skep.camunda7.variables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.bpm.engine.variable.value.FileValue;
import org.camunda.bpm.engine.variable.value.LongValue;
import org.camunda.bpm.engine.variable.value.ObjectValue;
import org.camunda.spin.json.SpinJsonNode;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableConverterTest {
  private static final ClassLoader LOADER = VariableConverterTest.class.getClassLoader();
  private static final JavaValues JSON = new JavaValues(List.of(), LOADER);
  private static final Date DATE = Date.from(Instant.ofEpochMilli(1_700_000_000_123L));

  private final VariableConverter converter = converter(Vendor.CAMUNDA);

  enum Status {
    OPEN
  }

  record Item(String name, BigDecimal price) {}

  abstract static class Payment {}

  static class Card extends Payment {
    private final String number;

    Card(String number) {
      this.number = number;
    }
  }

  static class Order {
    private final long id;
    private final List<Item> items = new ArrayList<>();
    private Payment payment;
    private Date placed;

    Order(long id) {
      this.id = id;
    }

    public int getCount() {
      return items.size();
    }
  }

  private static VariableConverter converter(Vendor vendor) {
    return new VariableConverter(
        new EngineApi(vendor, LOADER),
        List.of("io.skep.camunda7.variables"),
        Map.of("declared", "java.util.List<" + Item.class.getName() + ">"),
        reference -> reference.path("documentId").asText().getBytes(UTF_8));
  }

  private JsonNode stored(Object value) {
    return JSON.parse(converter.toJson(Collections.singletonMap("x", value)).toString());
  }

  static Stream<Arguments> values() {
    return Stream.of(
            "text",
            true,
            1,
            1L,
            (short) 1,
            2.0,
            Double.NaN,
            1.5f,
            'c',
            new BigDecimal("33.333333333333333330"),
            DATE,
            LocalDate.of(2027, 1, 2),
            OffsetDateTime.parse("2027-01-02T03:04:05+05:30"),
            Duration.ofMinutes(5),
            DayOfWeek.MONDAY,
            new UUID(1, 2),
            Status.OPEN,
            Arrays.asList(1L, null),
            Set.of("a"),
            List.of(List.of(DATE)),
            Map.of(1, Status.OPEN),
            Map.of(2L, "b"),
            Map.of("a", 1, "b", new Item("pen", BigDecimal.TEN)),
            new String[] {"a"},
            new int[] {1},
            new Item[] {new Item("pen", BigDecimal.ONE)},
            new byte[] {1, 2})
        .map(each -> Arguments.of(new Object[] {each}));
  }

  @ParameterizedTest
  @MethodSource("values")
  void shouldReturnTheValueThatWasStored(Object value) {
    assertArrayEquals(new Object[] {value}, new Object[] {converter.value(stored(value), "x")});
  }

  @Test
  void shouldStoreJsonValuesWithoutTypeVariable() {
    assertEquals("{\"x\":{\"a\":[1]}}", stored(Map.of("a", List.of(1))).toString());
    assertEquals("{\"x\":[\"a\"]}", stored(List.of(new StringBuilder("a"))).toString());
    assertEquals("{\"x\":1,\"x__type\":\"Long\"}", stored(1L).toString());
  }

  @Test
  void shouldRestoreObjectWithoutAccessorsOrDefaultConstructorUnderAnotherName() {
    var order = new Order(7);
    order.items.add(new Item("pen", new BigDecimal("1.50")));
    order.payment = new Card("4711");
    order.placed = DATE;

    JsonNode json = stored(order).get("x");
    var read = (Order) converter.value(JSON.parse("{\"mapped\":" + json + "}"), "mapped");

    assertEquals(1, json.get("count").asInt());
    assertEquals(order.items, converter.value(json, "items"));
    assertEquals(7, read.id);
    assertEquals(order.items, read.items);
    assertEquals("4711", ((Card) read.payment).number);
    assertEquals(DATE, read.placed);
  }

  @Test
  void shouldReadImportedObjectsByTypeVariableOrDeclaredType() {
    JsonNode json =
        JSON.parse(
            """
            {"x": {"id": 7, "placed": 1700000000123}, "x__type": "%s",
             "declared": [{"name": "pen", "price": 1}]}"""
                .formatted(Order.class.getName()));

    assertEquals(DATE, ((Order) converter.value(json, "x")).placed);
    assertEquals(List.of(new Item("pen", BigDecimal.ONE)), converter.value(json, "declared"));
    assertEquals(Set.of("x", "declared"), converter.toJava(json).keySet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Long", "Date", "java.util.HashSet", "File", "Xml"})
  void shouldIgnoreTypeOfValueThatAnotherClientHasReplaced(String type) {
    assertEquals(
        "later",
        converter.value(JSON.parse("{\"x\":\"later\",\"x__type\":\"" + type + "\"}"), "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'x': {'@class': 'java.lang.Thread'}}",
        "{'x': [{'@class': 'java.lang.Thread'}]}",
        "{'x': {}, 'x__type': 'java.lang.Thread'}",
        "{'x': [{}], 'x__type': 'java.util.List<java.lang.Thread>'}",
        "{'x': {'@class': 'ORDER', 'payment': {'@class': 'java.lang.Thread'}}}"
      })
  void shouldRejectClassOutsideTrustedPackages(String text) {
    JsonNode json = JSON.parse(text.replace('\'', '"').replace("ORDER", Order.class.getName()));

    var failure = assertThrows(ProcessEngineException.class, () -> converter.value(json, "x"));

    assertTrue(failure.getMessage().contains("java.lang.Thread"), failure.getMessage());
  }

  @Test
  void shouldRejectValueThatCouldNotBeReadBack() {
    var cyclic = new ArrayList<Object>();
    cyclic.add(new Object[] {cyclic});

    var untrusted = assertThrows(ProcessEngineException.class, () -> stored(new Random(1)));
    assertThrows(ProcessEngineException.class, () -> stored(cyclic));
    assertThrows(
        ProcessEngineException.class,
        () ->
            stored(
                Variables.serializedObjectValue("rO0")
                    .serializationDataFormat(Variables.SerializationDataFormats.JAVA)));

    assertTrue(untrusted.getMessage().contains("skep.camunda7.trusted-packages"));
  }

  @Test
  void shouldKeepTypedValues() throws IOException {
    var item = new Item("pen", BigDecimal.ONE);
    VariableMap given =
        Variables.putValueTyped("long", Variables.longValue(1L))
            .putValue("object", Variables.objectValue(item).create())
            .putValue("json", SpinValues.jsonValue("{\"a\":1}").create())
            .putValue("none", null)
            .putValue(
                "file",
                Variables.fileValue("a.txt").file(new byte[] {1}).mimeType("text/plain").create());

    var read = (VariableMap) converter.variableMap(converter.toJson(given));

    assertInstanceOf(LongValue.class, read.getValueTyped("long"));
    assertEquals(item, read.<ObjectValue>getValueTyped("object").getValue());
    assertFalse(read.<ObjectValue>getValueTyped("object").getValueSerialized().contains("@class"));
    assertEquals(1, ((SpinJsonNode) read.get("json")).prop("a").numberValue());
    assertNull(read.get("none"));
    FileValue file = read.getValueTyped("file");
    assertEquals("a.txt text/plain", file.getFilename() + " " + file.getMimeType());
    assertArrayEquals(new byte[] {1}, file.getValue().readAllBytes());
  }

  @Test
  void shouldDownloadImportedBytes() {
    JsonNode json =
        JSON.parse(
            """
            {"x": {"camunda.document.type": "camunda", "documentId": "d"}, "x__type": "Bytes"}""");

    assertArrayEquals(new byte[] {'d'}, (byte[]) converter.value(json, "x"));
  }

  @Test
  void shouldReturnTypedValuesOfOperaton() {
    Object value = converter(Vendor.OPERATON).typedValue(stored(1L), "x");

    assertInstanceOf(org.operaton.bpm.engine.variable.value.LongValue.class, value);
    assertEquals(
        "Long", converter(Vendor.OPERATON).toJson(Map.of("x", value)).get("x__type").asText());
  }

  @Test
  void shouldParseOrRejectAnyTypeName() {
    var random = new Random(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    String[] parts = {"a.B", "c", "<", ">", ",", "[]", " "};
    int parsed = 0;
    for (int i = 0; i < 5000; i++) {
      var text = new StringBuilder();
      for (int n = random.nextInt(8); n > 0; n--) text.append(parts[random.nextInt(parts.length)]);
      JavaType type;
      try {
        type = JavaType.parse(text.toString());
      } catch (IllegalArgumentException rejected) {
        continue;
      }
      parsed++;
      assertEquals(text.toString().replace(" ", ""), type.toString());
    }
    assertTrue(parsed > 100);
  }
}
