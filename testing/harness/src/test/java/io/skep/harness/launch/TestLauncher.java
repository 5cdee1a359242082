package io.skep.harness.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs tests without Maven. `.ci/junit` starts it with the stored class path of a module.
public final class TestLauncher {
  /// Not 0, with which the code under test could end the JVM before all tests have run.
  private static final int PASSED = 42;

  private TestLauncher() {}

  /// Exits with [#PASSED] if no test failed and at least one passed, otherwise with 1.
  ///
  /// @param arguments the file for what the tests print; the file to which [TestResults] appends; a
  ///   JUnit tag expression, or an empty text for all tests; then each `CLASS` or `CLASS#METHOD`
  public static void main(String[] arguments) throws IOException {
    PrintStream console = System.out;
    boolean hasPassed = false;
    try (var output = appendingTo(arguments[0]);
        var rows = appendingTo(arguments[1])) {
      System.setOut(output);
      System.setErr(output);
      List<String> tests = List.of(arguments).subList(3, arguments.length);
      hasPassed = run(tests, arguments[2], new TestResults(console, rows));
    } catch (RuntimeException | LinkageError e) {
      e.printStackTrace(console);
    } finally {
      // Tests may leave threads behind that would keep the JVM alive.
      System.exit(hasPassed ? PASSED : 1);
    }
  }

  static boolean run(List<String> tests, String tags, TestResults results) {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(tests.stream().map(TestLauncher::selectorOf).toList());
    if (!tags.isEmpty()) request.filters(TagFilter.includeTags(tags));
    LauncherFactory.create().execute(request.build(), results);
    return results.summarize(tests.stream().map(test -> test.split("#", 2)[0]).toList());
  }

  private static DiscoverySelector selectorOf(String test) {
    String[] parts = test.split("#", 2);
    if (parts.length == 1) return DiscoverySelectors.selectClass(test);
    Class<?> type = DiscoverySelectors.selectClass(parts[0]).getJavaClass();
    // By name alone, so that the caller need not spell out the types of the parameters.
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass())
      for (var method : owner.getDeclaredMethods())
        if (method.getName().equals(parts[1])) return DiscoverySelectors.selectMethod(type, method);
    throw new IllegalArgumentException("%s has no method %s".formatted(parts[0], parts[1]));
  }

  private static PrintStream appendingTo(String file) throws IOException {
    return new PrintStream(Files.newOutputStream(Path.of(file), CREATE, APPEND), true, UTF_8);
  }
}
