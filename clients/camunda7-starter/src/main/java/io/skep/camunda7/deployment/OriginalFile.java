package io.skep.camunda7.deployment;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.model.Xml;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/// A BPMN or DMN file as the application has written it, before the conversion. Thread-safe.
public final class OriginalFile {
  private final String name;
  private final byte[] content;
  private final Supplier<SourceElement> root;
  private final Supplier<Map<String, SourceElement>> byId;

  OriginalFile(String name, byte[] content) {
    this.name = name;
    this.content = content;
    root = SingletonSupplier.of(() -> SourceElement.of(Xml.parse(name, content)));
    byId = SingletonSupplier.of(() -> index(root.get(), new HashMap<>()));
  }

  /// Returns the original of a converted file, or null if it is not among the files.
  static @Nullable OriginalFile find(Map<String, byte[]> files, String convertedName) {
    for (String suffix : List.of("", "20.xml", "11.xml")) {
      byte[] content = files.get(convertedName + suffix);
      if (content != null) return new OriginalFile(convertedName + suffix, content);
    }
    return null;
  }

  private static Map<String, SourceElement> index(
      SourceElement parent, Map<String, SourceElement> all) {
    for (SourceElement each : parent.children()) {
      // Form fields and their values have IDs of their own.
      if (each.kind().equals("extensionElements")) continue;
      if (!each.id().isEmpty()) all.put(each.id(), each);
      index(each, all);
    }
    return all;
  }

  public String name() {
    return name;
  }

  public InputStream open() {
    return new ByteArrayInputStream(content);
  }

  public SourceElement root() {
    return root.get();
  }

  /// Returns null for an element that the converter has added.
  public @Nullable SourceElement element(String id) {
    return byId.get().get(id);
  }

  /// Returns an element that the converter cannot have added, such as a process or a task.
  public SourceElement require(String id) {
    SourceElement found = element(id);
    if (found != null) return found;
    throw new UnsupportedCallException(
        "Reading the element '%s', which %s does not have,".formatted(id, name),
        "Give every element of the file an ID.");
  }
}
