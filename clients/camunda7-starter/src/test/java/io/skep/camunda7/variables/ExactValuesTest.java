package io.skep.camunda7.variables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.api.Vendor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.variable.Variables;
import org.junit.jupiter.api.Test;

/// Camunda 7 serializes these values with Java, so each comes back equal to what was stored.
class ExactValuesTest {
  private static final ClassLoader LOADER = ExactValuesTest.class.getClassLoader();
  private static final JavaValues JSON = new JavaValues(List.of(), LOADER);
  private static final Date DATE = Date.from(Instant.ofEpochMilli(5));

  private final VariableConverter converter =
      new VariableConverter(
          new EngineApi(Vendor.CAMUNDA, LOADER),
          List.of("io.skep.camunda7.variables"),
          Map.of(),
          _ -> new byte[0]);

  enum State {
    OPEN
  }

  record Line(BigDecimal price, Object detail) {}

  static class Invoice {
    Object id = 0;
    BigDecimal total;
    Map<String, Object> extra = Map.of();
    ConcurrentHashMap<String, Object> cache = new ConcurrentHashMap<>();
    Set<String> tags = Set.of();
    List<Line> lines = List.of();

    @JsonFormat(pattern = "dd.MM.yyyy")
    Set<LocalDate> days = Set.of();
  }

  static class Node {
    Node parent;
    @JsonIgnore Node root;
    List<Node> children = new ArrayList<>();
  }

  static class Customer {
    @JsonProperty("is_urgent")
    boolean urgent = true;

    String name;
    String code;

    public boolean isUrgent() {
      return urgent;
    }

    @JsonIgnore
    public boolean isKnown() {
      return true;
    }

    @JsonIgnore
    public String getPassword() {
      return "secret";
    }

    public String getInitial() {
      return name.substring(0, 1);
    }

    public String getCode() {
      return code + name.length();
    }
  }

  /// Returns the variable `x` as Skep returns it: with the nearest double for each fraction.
  private ObjectNode stored(Object value) {
    JsonNode sent = JSON.parse(converter.toJson(Collections.singletonMap("x", value)).toString());
    return (ObjectNode) JSON.parse(rounded(sent).toString());
  }

  private static JsonNode rounded(JsonNode json) {
    if (json instanceof ObjectNode object)
      object.properties().forEach(each -> each.setValue(rounded(each.getValue())));
    if (json instanceof ArrayNode array)
      for (int i = 0; i < array.size(); i++) array.set(i, rounded(array.get(i)));
    assertTrue(!json.isIntegralNumber() || json.canConvertToLong(), "Skep rejects larger numbers");
    return json.isFloatingPointNumber()
        ? DoubleNode.valueOf(Double.parseDouble(json.asText()))
        : json;
  }

  private Object readBack(Object value) {
    return converter.value(stored(value), "x");
  }

  private static Object randomValue(Random random, int depth) {
    int kind = random.nextInt(depth < 3 ? 15 : 11);
    var decimal =
        new BigDecimal(new BigInteger(random.nextInt(130), random), random.nextInt(40) - 5);
    var items = new ArrayList<Object>();
    for (int i = kind < 11 ? 0 : random.nextInt(4); i > 0; i--)
      items.add(randomValue(random, depth + 1));
    var map = new LinkedHashMap<Object, Object>();
    for (Object each : items)
      map.put(random.nextInt(4) == 0 ? (Object) (long) map.size() : "k;=}<\"" + map.size(), each);
    return switch (kind) {
      case 0 -> decimal;
      case 1 -> decimal.negate();
      case 2 -> decimal.unscaledValue();
      case 3 -> (long) random.nextInt(9);
      case 4 -> random.nextInt(9);
      case 5 -> (double) random.nextInt(9);
      case 6 -> DATE;
      case 7 -> LocalDate.of(2026, 1, 2);
      case 8 -> State.OPEN;
      case 9 -> "text";
      case 10 -> 1.5f;
      case 11 -> items;
      case 12 -> new LinkedHashSet<>(items);
      case 13 -> map;
      default -> new Line(decimal, items.isEmpty() ? null : items.getFirst());
    };
  }

  @Test
  void shouldReturnAnyNestedValueAsItWasStored() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new Random(seed);
    for (int i = 0; i < 1500; i++) {
      Object value = randomValue(random, 0);
      assertEquals(value, readBack(value), () -> stored(value) + ", repeat with -Dseed=" + seed);
    }
  }

  @Test
  void shouldKeepNumberForExpressionsAndHideItFromTypeVariable() {
    ObjectNode amount = stored(new BigDecimal("100.00"));
    ObjectNode salaries = stored(Map.of("ada", new BigDecimal("4711.50"), "n", 1));

    assertEquals("{\"x\":100.0,\"x__type\":\"{#=2}java.math.BigDecimal\"}", amount.toString());
    assertFalse(salaries.get("x__type").asText().matches(".*(ada|4711|<).*"), salaries::toString);
  }

  @Test
  void shouldNotApplyHintToReplacedNumber() {
    ObjectNode brief = stored(new BigDecimal("1.10")).put("x", 2.125);
    ObjectNode longer = stored(new BigDecimal("1.10000000000000000001")).put("x", 2.5);

    assertEquals(new BigDecimal("2.125"), converter.value(brief, "x"));
    assertEquals(new BigDecimal("2.5"), converter.value(longer, "x"));
  }

  @Test
  void shouldRestoreFieldsOfObjectThatAnExpressionHasCopied() {
    var invoice = new Invoice();
    invoice.id = 7L;
    invoice.total = new BigDecimal("10.50");
    invoice.extra = Map.of("at", DATE, "amount", new BigDecimal("1.10"), "state", State.OPEN);
    invoice.cache.put("n", 1L);
    invoice.tags = new TreeSet<>(Set.of("b", "a"));
    invoice.lines = List.of(new Line(new BigDecimal("0.10"), new Line(BigDecimal.TEN, 1L)));
    invoice.days = new TreeSet<>(Set.of(LocalDate.of(2026, 1, 2)));

    var read = (Invoice) converter.value(stored(invoice).retain("x"), "x");

    assertEquals(
        List.of(
            invoice.id,
            invoice.total,
            invoice.extra,
            invoice.cache,
            invoice.tags,
            invoice.lines,
            invoice.days),
        List.of(read.id, read.total, read.extra, read.cache, read.tags, read.lines, read.days));
    assertInstanceOf(TreeSet.class, read.tags);
  }

  @Test
  void shouldGiveLoopItemItsTypes() {
    List<Object> items = List.of(new BigDecimal("100.00"), Map.of("id", 5L, "name", "pen"));
    ObjectNode variables = stored(items);
    for (int i = 0; i < items.size(); i++) {
      variables.put("loopCounter", 0).set("item", variables.get("x").get(i));

      variables.put("item__type", converter.itemType(variables, "item", "x"));

      assertEquals(items.get(i), converter.value(variables, "item"));
    }
  }

  @Test
  void shouldRestoreBackReferences() {
    var root = new Node();
    var child = new Node();
    var grandchild = new Node();
    root.children.add(child);
    child.children.add(grandchild);
    child.parent = root;
    grandchild.parent = child;
    grandchild.root = root;

    var read = (Node) readBack(root);

    Node readChild = read.children.getFirst();
    assertSame(read, readChild.parent);
    assertSame(readChild, readChild.children.getFirst().parent);
    assertSame(read, readChild.children.getFirst().root);
  }

  @Test
  void shouldAdviseOnCycleThroughCollection() {
    var node = new Node();
    node.children.add(node);

    var failure = assertThrows(ProcessEngineException.class, () -> stored(node));

    assertTrue(failure.getMessage().contains("Make that field transient"), failure.getMessage());
  }

  @Test
  void shouldStoreObjectWhoseGettersThrow() {
    var customer = new Customer();
    customer.code = "c";

    var read = (Customer) readBack(customer);

    assertNull(read.name);
    assertEquals("c", read.code);
  }

  @Test
  void shouldStoreIgnoredAndRenamedPropertiesOnlyIfModelReadsThem() {
    converter.storePropertiesReadBy(
        "<a b='x.password'>${customer.urgent and customer.isKnown()} ${c['initial']}</a>"
            .getBytes(StandardCharsets.UTF_8));

    JsonNode json = stored(new Customer()).get("x");

    assertTrue(json.path("urgent").asBoolean() && json.path("known").asBoolean(), json::toString);
    assertFalse(json.has("password"));
  }

  @Test
  void shouldStoreTransientValueLikeOthers() {
    Object token = Variables.stringValue("token", true);

    assertEquals(stored("token"), stored(token));
    assertEquals("token", converter.unpack(token));
  }

  @Test
  void shouldRefuseTransientValueIfConfigured() {
    var api = new EngineApi(Vendor.CAMUNDA, LOADER);
    var refusing = new VariableConverter(api, List.of(), Map.of(), true, _ -> new byte[0]);
    Object secret = Variables.stringValue("secret", true);

    assertThrows(UnsupportedCallException.class, () -> refusing.toJson(Map.of("x", secret)));
    assertThrows(UnsupportedCallException.class, () -> refusing.unpack(secret));
    assertThrows(
        UnsupportedCallException.class,
        () -> refusing.toJson(Variables.putValueTyped("x", Variables.untypedValue(1, true))));
  }

  @Test
  void shouldNotTrustClassesInHints() {
    ObjectNode map = stored(Map.of("a", 1L, "b", "c"));
    map.put("x__type", map.get("x__type").asText().replace("Long", "Thread"));
    ObjectNode line = stored(new Line(BigDecimal.ONE, 1L));
    ((ObjectNode) line.get("x"))
        .put("@types", line.at("/x/@types").asText().replace("Long", "Thread"));

    assertThrows(ProcessEngineException.class, () -> converter.value(map, "x"));
    assertThrows(ProcessEngineException.class, () -> converter.value(line, "x"));
    assertThrows(
        ProcessEngineException.class,
        () -> stored(new Line(BigDecimal.ONE, java.io.File.listRoots()[0])));
  }
}
