package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.operation.transfer.Export;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.json.JsonObject;
import java.util.HashMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/// Exports and imports as a gateway makes them.
public final class Transfers {
  private static final Pattern KEY = Pattern.compile("\\d{16}");

  private Transfers() {}

  public static Export export(State state, long key) {
    return InstanceExport.of(state, key, "old", 4 << 20);
  }

  public static InstanceImported install(
      Partitions partitions, JsonObject instance, ImportOptions options) {
    return install(
        new ImportInstance(instance, options),
        partitions.initialCount(),
        (id, command) -> {
          EngineFixture.Step step = partitions.get(id).process(command);
          if (step.fault() != null) throw new AssertionError("a fault", step.fault());
          return step.answer();
        });
  }

  /// @param send runs a command on the partition with an id
  static InstanceImported install(
      ImportInstance command, int partitionCount, BiFunction<Integer, Command, Answer> send) {
    Answer answer = send.apply(partitionOf(command, partitionCount), command);
    return answer instanceof ImportForwarded forward
        ? install(command.following(forward), partitionCount, send)
        : assertInstanceOf(InstanceImported.class, answer, answer::toString);
  }

  /// 0 if any takes it.
  public static int partitionOf(Command command, int partitionCount) {
    return switch (command.destination()) {
      case Destination.Fixed(int id) -> id;
      case Destination.OfCorrelationKey(String key) ->
          new Routing(partitionCount).ofCorrelationKey(key);
      case Destination.OfHash(String text) -> new Routing(partitionCount).ofCorrelationKey(text);
      case Destination.Any _ -> 0;
    };
  }

  /// With numbers from 0 on in the place of keys, so that exports of two clusters can be compared.
  public static String withoutKeys(Export export) {
    assertNull(export.refusal());
    var numbers = new HashMap<String, String>();
    return KEY.matcher(export.instance().toString().replaceAll("'\\d{16}'", "'a key in a message'"))
        .replaceAll(key -> numbers.computeIfAbsent(key.group(), _ -> "#" + numbers.size()));
  }
}
