package io.skep.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Distinguishes a history's segments from its runs, which have the same kind of name.
public final class HistoryFiles {
  /// A BPMN file with a process `filler` whose instance has so many records that the instances that
  /// ended before it are packed. Only packed instances go into segments.
  public static final String FILLER =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <process id="filler" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <task id="task"><multiInstanceLoopCharacteristics isSequential="true"><extensionElements>
            <z:loopCharacteristics inputCollection="=for i in 1..4000 return i"/>
          </extensionElements></multiInstanceLoopCharacteristics></task>
        </process>
      </definitions>
      """;

  private HistoryFiles() {}

  /// Whether a file is a segment of ended instances; `false` if it was deleted meanwhile.
  public static boolean isSegment(Path file) {
    return is(file, false);
  }

  /// Whether a file is a run; `false` if it was deleted meanwhile.
  public static boolean isRun(Path file) {
    return is(file, true);
  }

  private static boolean is(Path file, boolean isRun) {
    try {
      return file.getFileName().toString().matches(".*\\.crc-\\w{8}")
          && Files.readString(file, ISO_8859_1).endsWith("SKEPRUN1") == isRun;
    } catch (IOException _) {
      return false;
    }
  }

  /// Whether there is a segment below a directory, which a broker may be changing.
  public static boolean hasSegment(Path directory) {
    return has(directory, HistoryFiles::isSegment);
  }

  /// Like [#hasSegment], for a run.
  public static boolean hasRun(Path directory) {
    return has(directory, HistoryFiles::isRun);
  }

  private static boolean has(Path directory, Predicate<Path> kind) {
    try (var files = Files.walk(directory)) {
      return files.anyMatch(kind);
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }
}
