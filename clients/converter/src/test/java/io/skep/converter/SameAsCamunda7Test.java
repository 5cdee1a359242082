package io.skep.converter;

import static io.skep.converter.DrawnProcess.NUMBERS;
import static io.skep.converter.DrawnProcess.OTHERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.converter.ComparedEngine.Task;
import io.skep.domain.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs random models on Operaton and, converted, on Skep. After each step both must offer the same
/// tasks with the same variables, and must have called the same listeners with the same variables.
///
/// The models avoid the remaining differences that `docs/reference/conversion.md` lists. To try
/// more models than a build does, run:
///
/// ```
/// mvn -pl clients/converter -am test -Dtest=SameAsCamunda7Test \
///   -Dsurefire.failIfNoSpecifiedTests=false -Dseeds=2000
/// ```
@Tag("slow")
class SameAsCamunda7Test {
  private static final int MAX_STEPS = 60;

  @Test
  void shouldTakeTheSamePathsWithTheSameVariables() {
    Seeds.of(
        Integer.getInteger("seeds", 24),
        random -> {
          // given
          var model = new DrawnProcess(random);
          long seed = random.nextLong();

          // when
          List<String> expected = run(new OperatonEngine(), model, new SplittableRandom(seed));
          List<String> actual = run(new SkepEngine(), model, new SplittableRandom(seed));

          // then
          int same = 0;
          while (same < Math.min(expected.size(), actual.size()) - 1
              && expected.get(same).equals(actual.get(same))) same++;
          String before = String.join("\n", expected.subList(0, same));
          assertEquals(
              expected.get(same), actual.get(same), Models.text(model.file) + "\n" + before + "\n");
        });
  }

  /// What was done and seen, one line each. The last line is `end`.
  static List<String> run(ComparedEngine engine, DrawnProcess model, SplittableRandom random) {
    var log = new ArrayList<String>();
    var listeners = new HashMap<String, UnaryOperator<Map<String, Object>>>();
    for (String name : model.listeners) listeners.put(name, listener(name, random, log));
    var variables = new TreeMap<String, Object>(Map.of("list", new ArrayList<>(List.of(1, 2))));
    for (String name : NUMBERS) variables.put(name, random.nextInt(7));
    log.add("start " + variables);
    engine.start(model.file, listeners, variables);

    for (int step = 0; step < MAX_STEPS; step++) {
      List<Task> tasks =
          engine.tasks().stream().sorted(Comparator.comparing(Task::toString)).toList();
      List<String> messages = engine.messages().stream().sorted().toList();
      log.add("  process %s, tasks %s, messages %s".formatted(engine.variables(), tasks, messages));
      if (tasks.isEmpty()) break;
      Task task = tasks.get(random.nextInt(tasks.size()));
      Map<String, Object> values = values(random, 3);
      if (!messages.isEmpty() && random.nextInt(4) == 0) {
        String message = messages.get(random.nextInt(messages.size()));
        log.add("correlate %s %s".formatted(message, values));
        engine.correlate(message, values);
      } else if (model.mayFail.contains(task.id()) && random.nextInt(4) == 0) {
        log.add("throw at %s %s".formatted(task, values));
        engine.throwError(
            task, DrawnProcess.ERROR_CODE, random.nextBoolean() ? "no" : null, values);
      } else {
        if (random.nextInt(4) == 0) values.put(DrawnProcess.OF_WORKERS, random.nextInt(10));
        Map<String, Object> local = task.isExternal() ? values(random, 2) : Map.of();
        log.add("complete %s %s, local %s".formatted(task, values, local));
        engine.complete(task, values, local);
      }
    }
    log.add("end");
    return log;
  }

  private static UnaryOperator<Map<String, Object>> listener(
      String name, SplittableRandom random, List<String> log) {
    String source = NUMBERS.get(random.nextInt(NUMBERS.size()));
    // Camunda 7 evaluates conditions late after these, so they set nothing that conditions read.
    String target = name.startsWith("create") ? OTHERS.getFirst() : anyName(random);
    int offset = random.nextInt(10);
    return visible -> {
      Map<String, Object> result = Map.of(target, ((int) visible.get(source) + offset) % 10);
      log.add("  %s sees %s, sets %s".formatted(name, visible, result));
      return result;
    };
  }

  /// @param bound there are fewer variables than this
  private static Map<String, Object> values(SplittableRandom random, int bound) {
    var values = new TreeMap<String, Object>();
    for (int i = random.nextInt(bound); i > 0; i--) values.put(anyName(random), random.nextInt(10));
    return values;
  }

  private static String anyName(SplittableRandom random) {
    List<String> names = random.nextInt(4) == 0 ? OTHERS : NUMBERS;
    return names.get(random.nextInt(names.size()));
  }
}
