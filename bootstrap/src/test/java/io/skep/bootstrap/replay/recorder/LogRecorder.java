package io.skep.bootstrap.replay.recorder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs scenarios on the release whose jar is on the class path, and writes their logs. Releases
/// differ in their packages and signatures, so this package refers to no class of Skep.
public final class LogRecorder {
  private final List<RecordedLog> logs = new ArrayList<>();

  private LogRecorder() {}

  /// Takes the file to write, and then the files with scenarios.
  public static void main(String[] arguments) throws IOException {
    var recorder = new LogRecorder();
    for (int i = 1; i < arguments.length; i++)
      for (Line scenario : Line.parse(Files.readString(Path.of(arguments[i]))))
        recorder.record(scenario.text(), scenario.children());
    RecordedLog.writeAll(recorder.logs, Files.newOutputStream(Path.of(arguments[0])));
  }

  private void record(String title, List<Line> steps) {
    List<String> first = steps.getFirst().words();
    List<Line> rest = steps.subList(1, steps.size());
    switch (first.getFirst()) {
      case "for" -> {
        for (Line value : steps.getFirst().children())
          record(
              title + ": " + value.text(),
              rest.stream().map(step -> step.replace(first.get(1), value.text())).toList());
      }
      case "partitions" -> run(title, Integer.parseInt(first.get(1)), rest);
      default -> run(title, 1, steps);
    }
  }

  private void run(String title, int partitionCount, List<Line> steps) {
    var run = new ScenarioRun(partitionCount);
    try {
      steps.forEach(run::step);
    } catch (NotInReleaseException e) {
      IO.println("'%s' ends early, without %s".formatted(title, e.getMessage()));
    } catch (RuntimeException e) {
      throw new IllegalStateException("Failed to record '%s'".formatted(title), e);
    }
    if (!run.entries().isEmpty())
      logs.add(new RecordedLog(title, partitionCount, Result.eventTypes(), run.entries()));
  }
}
