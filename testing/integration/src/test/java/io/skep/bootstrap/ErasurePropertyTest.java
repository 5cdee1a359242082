package io.skep.bootstrap;

import static io.skep.bootstrap.PersonalDataInputs.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.Seeds;
import io.skep.harness.ClusterSpec;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Plants marker values through every input on three brokers with PostgreSQL, erases them, and
/// searches the API, the files and the database. `.ci/postgres` runs it.
@Tag("slow")
@Tag("history")
@EnabledIfSystemProperty(named = "skep.postgres.url", matches = ".+")
class ErasurePropertyTest {
  private static final List<String> SENTENCES =
      List.of("%s", "Dear %s, hello", "(%s)", "Write to %s. Thanks");

  @TempDir Path directory;

  @Test
  void shouldLeaveNoOccurrenceThatTheReceiptDoesNotName() throws Exception {
    var spec =
        ClusterSpec.in(directory)
            .brokers(3)
            .partitions(2)
            // A busy machine must not cause elections, which would fail requests.
            .with("zeebe.broker.cluster.electionTimeout=15s")
            .with(PersonalDataInputs.ENGINE_REST)
            .with("skep.connectors.enabled=true", "skep.personalData.variables=a");
    try (var cluster = new BrokerWithCallers(spec)) {
      Api api = cluster.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      Seeds.of(Integer.getInteger("rounds", 1), random -> check(api, inputs, random));
    }
  }

  private void check(Api api, PersonalDataInputs inputs, SplittableRandom random) throws Exception {
    // given: one person whose data can all be erased, and one with data that cannot
    String gone = "ada%d@example.com".formatted(random.nextInt(1_000_000));
    String kept = "bob%d@example.com".formatted(random.nextInt(1_000_000));
    int documentsBefore = inputs.existingDocuments().size();
    var steps = new ArrayList<Runnable>();
    for (Consumer<String> input : inputs.erasable().values()) {
      steps.add(planting(input, gone, random));
      if (random.nextBoolean()) steps.add(planting(input, kept, random));
    }
    for (Consumer<String> input : inputs.remaining().values())
      steps.add(planting(input, kept, random));
    Collections.shuffle(steps, random);
    steps.forEach(Runnable::run);
    PATIENTLY.until("archived instances", () -> tablesWith(gone).contains("variable"));
    assertTrue(
        FilesWithText.kinds(directory, gone).containsAll(Set.of("log", "history", "document")));
    JsonNode keptBefore = dryRun(api, kept);

    // when
    JsonNode receipt = erase(api, gone);

    // then
    assertEquals(Set.of(), placesOn(receipt), receipt::toString);
    assertEquals(Set.of(), inputs.placesWith(gone));
    assertEquals(keptBefore, dryRun(api, kept));
    assertEquals(Set.of(), tablesWith(gone));
    PATIENTLY.value(() -> FilesWithText.kinds(directory, gone), Set::isEmpty, Set::toString);

    // when
    JsonNode partial = erase(api, kept);

    // then
    Set<String> named = placesOn(partial);
    // No search shows the response that is stored with an idempotency key.
    named.remove("stored-responses");
    assertEquals(inputs.placesWith(kept), named, partial::toString);
    assertTrue(
        named.containsAll(Set.of("variables", "cluster-variables", "tasks", "resources")),
        partial::toString);
    for (String table : tablesWith(kept))
      assertTrue(named.contains(table.replace("user_task", "task").replace('_', '-') + "s"), table);
    assertEquals(documentsBefore, inputs.existingDocuments().size());
  }

  private static Runnable planting(Consumer<String> input, String marker, SplittableRandom random) {
    String text = SENTENCES.get(random.nextInt(SENTENCES.size())).replace("%s", marker);
    return () -> input.accept(text);
  }

  private static JsonNode dryRun(Api api, String value) {
    return api.post("process-instances/erasure/dry-run", "{'values':['%s']}".formatted(value))
        .json();
  }

  private static JsonNode erase(Api api, String value) {
    JsonNode receipt =
        api.post("process-instances/erasure", "{'values':['%s']}".formatted(value)).json();
    assertFalse(receipt.toString().contains(value), receipt::toString);
    assertFalse(receipt.toString().contains("failed"), receipt::toString);
    PATIENTLY.value(
        () -> api.get("personal-data/erasure").json().path("files"),
        JsonNode::isEmpty,
        JsonNode::toString);
    return receipt;
  }

  /// Without what the erasure was still removing when it answered.
  private static Set<String> placesOn(JsonNode receipt) {
    var places = new TreeSet<String>();
    for (JsonNode each : receipt.path("remaining"))
      if (!each.path("reason").asText().endsWith("_PENDING"))
        places.add(each.path("place").asText());
    return places;
  }

  /// The tables that contain a text. Those behind a view count under the name of the view.
  private static Set<String> tablesWith(String text) throws SQLException {
    var found = new TreeSet<String>();
    try (Connection connection = DriverManager.getConnection(BrokerWithCallers.POSTGRES);
        Statement statement = connection.createStatement()) {
      var tables = new ArrayList<String>();
      try (ResultSet rows =
          statement.executeQuery(
              "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND NOT relispartition"
                  + " AND relnamespace = current_schema()::regnamespace")) {
        while (rows.next()) tables.add(rows.getString(1));
      }
      for (String table : tables) {
        try (ResultSet rows = statement.executeQuery("SELECT t::text FROM " + table + " t")) {
          while (rows.next())
            if (rows.getString(1).contains(text))
              found.add(table.replaceAll("^skep_|_shared$", ""));
        }
      }
    }
    return found;
  }
}
