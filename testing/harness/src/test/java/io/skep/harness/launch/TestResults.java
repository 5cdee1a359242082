package io.skep.harness.launch;

import java.io.PrintStream;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Records the result and time of each test, and reports failures as they happen.
///
/// A row has these columns, separated by tabs: `passed`, `failed` or `skipped`; the seconds; the
/// outermost class; the test.
final class TestResults implements TestExecutionListener {
  private enum Result {
    PASSED,
    FAILED,
    SKIPPED
  }

  private final PrintStream console;
  private final PrintStream rows;
  private final Map<TestIdentifier, Long> startedAtNanos = new HashMap<>();
  private final Map<Result, Integer> counts = new EnumMap<>(Result.class);
  private final Set<String> classesWithResults = new HashSet<>();
  private TestPlan plan;

  TestResults(PrintStream console, PrintStream rows) {
    this.console = console;
    this.rows = rows;
  }

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan testPlan) {
    plan = testPlan;
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    startedAtNanos.put(test, System.nanoTime());
    if (isOutermostClass(test)) System.out.println("== " + classOf(test));
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    record(Result.SKIPPED, 0, test);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult outcome) {
    double seconds = (System.nanoTime() - startedAtNanos.remove(test)) / 1e9;
    switch (outcome.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) record(Result.PASSED, seconds, test);
      }
      case ABORTED -> record(Result.SKIPPED, seconds, test);
      case FAILED -> {
        record(Result.FAILED, seconds, test);
        console.println("FAILED " + classOf(test) + " " + nameOf(test));
        outcome.getThrowable().ifPresent(failure -> failure.printStackTrace(console));
      }
    }
    if (isOutermostClass(test))
      console.printf(Locale.ROOT, "%7.1f s  %s%n", seconds, classOf(test));
  }

  /// Prints the totals. A class without any result counts as failed, because it was asked for.
  ///
  /// @return whether no test failed and at least one passed
  synchronized boolean summarize(List<String> classes) {
    for (String name : classes) {
      if (classesWithResults.contains(name)) continue;
      console.println("FAILED " + name + " has no test to run");
      record(Result.FAILED, 0, name, "(no test)");
    }
    int passed = counts.getOrDefault(Result.PASSED, 0);
    int failed = counts.getOrDefault(Result.FAILED, 0);
    int skipped = counts.getOrDefault(Result.SKIPPED, 0);
    console.println(passed + " passed, " + failed + " failed, " + skipped + " skipped");
    return failed == 0 && passed > 0;
  }

  private void record(Result result, double seconds, TestIdentifier test) {
    record(result, seconds, classOf(test), nameOf(test));
  }

  private void record(Result result, double seconds, String className, String test) {
    counts.merge(result, 1, Integer::sum);
    classesWithResults.add(className);
    String word = result.name().toLowerCase(Locale.ROOT);
    // One write, so that the rows of several JVMs do not mix.
    rows.print(String.format(Locale.ROOT, "%s\t%.3f\t%s\t%s\n", word, seconds, className, test));
  }

  private boolean isOutermostClass(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof ClassSource
        && plan.getParent(test).flatMap(TestIdentifier::getParentId).isEmpty();
  }

  private String classOf(TestIdentifier test) {
    if (isOutermostClass(test)) return ((ClassSource) test.getSource().get()).getClassName();
    return plan.getParent(test).map(this::classOf).orElse(test.getDisplayName());
  }

  private static String nameOf(TestIdentifier test) {
    String name = test.getDisplayName();
    if (test.getSource().orElse(null) instanceof MethodSource method
        && !name.startsWith(method.getMethodName())) name = method.getMethodName() + " " + name;
    return name.substring(0, Math.min(name.length(), 200)).replaceAll("\\p{Cntrl}", " ");
  }
}
