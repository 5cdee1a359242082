package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StartForm;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Files that hold models: their content is a number by which the models are found.
public final class FakeResources implements ProcessReader {
  /// A file that every instance of this class reads as the process `sample`.
  static final Resource SAMPLE = new Resource("sample.bpmn", "sample".getBytes(UTF_8));

  private final Map<String, Reading> byContent = new LinkedHashMap<>();

  /// A file that differs from all others.
  public Resource file(String name, ProcessModel... models) {
    return file(name, new Readable(List.of(models), List.of(), 1));
  }

  /// A file that differs from all others, and what comes of reading it.
  public Resource file(String name, Reading reading) {
    String content = "models #" + byContent.size();
    byContent.put(content, reading);
    return new Resource(name, content.getBytes(UTF_8));
  }

  /// A file with this content, which is read as these models whatever it says.
  public Resource fileWith(String name, String content, ProcessModel... models) {
    byContent.put(content, new Readable(List.of(models), List.of(), 1));
    return new Resource(name, content.getBytes(UTF_8));
  }

  /// A file of a size.
  public Resource largeFile(String name, int bytes, ProcessModel... models) {
    String content = ("models #" + byContent.size() + " ").repeat(bytes).substring(0, bytes);
    byContent.put(content, new Readable(List.of(models), List.of(), 1));
    return new Resource(name, content.getBytes(UTF_8));
  }

  /// A file that nobody can read.
  public static Resource unreadable(String name) {
    return new Resource(name, "gibberish".getBytes(UTF_8));
  }

  /// A file whose content is `form ID ...` has that linked start form.
  @Override
  public Optional<StartForm> startForm(Resource file, String bpmnProcessId) {
    String[] words = new String(file.content(), UTF_8).split(" ", -1);
    return words[0].equals("form") ? Optional.of(new StartForm(words[1], "")) : Optional.empty();
  }

  /// `=steps N` takes that many steps, and gives N. `=variable NAME` gives that variable.
  @Override
  public Expression readExpression(String text) {
    if (text.startsWith("=variable "))
      return FakeExpression.variable(text.substring("=variable ".length()));
    if (!text.startsWith("=steps ")) return ProcessReader.super.readExpression(text);
    long steps = Long.parseLong(text.substring("=steps ".length()));
    return FakeExpression.of(
        text,
        visible -> {
          visible.context().worked(steps);
          return steps;
        });
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    if (Arrays.equals(content, SAMPLE.content()))
      return new Readable(
          List.of(ModelBuilder.process("sample").start("start").build()), List.of(), 1);
    return byContent.getOrDefault(new String(content, UTF_8), new Unreadable("no model"));
  }
}
