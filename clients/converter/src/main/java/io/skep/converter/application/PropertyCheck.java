package io.skep.converter.application;

import io.skep.converter.application.PropertyTable.Rule;
import io.skep.converter.application.Verdict.Kind;
import io.skep.converter.source.SourceScan;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/// Checks the engine's properties in Spring Boot's configuration files, of all profiles, and its
/// XML configuration.
final class PropertyCheck {
  private static final Pattern FILE =
      Pattern.compile(".*\\.properties|(application|bootstrap).*\\.ya?ml");
  private static final Pattern ENGINE_BEAN =
      Pattern.compile(
          "org\\.(camunda|operaton|cibseven)\\.bpm\\.engine\\.[\\w.]{1,200}(Configuration|FactoryBean)\\b");
  private static final Pattern TENANT =
      Pattern.compile("<process-archive\\b[^>]{0,1000}\\btenantId\\s*=");
  private static final Pattern ENGINE = Pattern.compile("(?i)(?:camunda|operaton)\\.bpm\\.(.+)");
  private static final Pattern ELSEWHERE =
      Pattern.compile("spring\\.(config\\.import|cloud\\.config\\.uri)(\\[\\d+])?");

  /// Aliases can make a small file endless.
  private static final int MOST_KEYS = 100_000;

  private static final int LONGEST_NAME = 1000;

  private final PropertyTable table = new PropertyTable();
  private final Items items;

  PropertyCheck(Items items) {
    this.items = items;
  }

  void check(List<Path> files) {
    for (Path file : files) {
      Matcher name = FILE.matcher(String.valueOf(file.getFileName()));
      if (file.toString().endsWith(".xml") && !SourceScan.isTest(file)) checkXml(file);
      if (!name.matches()) continue;
      String text = items.read(file);
      try {
        if (file.toString().endsWith(".properties")) readProperties(file, text);
        else readYaml(file, text);
      } catch (IOException | RuntimeException | StackOverflowError _) {
        // The YAML library has no common exception for malformed input.
        items.unchecked(
            file,
            0,
            "the file cannot be parsed",
            "Fix the file, or check its camunda.bpm and operaton.bpm properties in the starter's log.");
      }
    }
  }

  private void checkXml(Path file) {
    if (!String.valueOf(file.getFileName())
        .matches("(?i).*(processes|cfg|context|beans|config)\\w*\\.xml")) return;
    String text = items.read(file);
    if (ENGINE_BEAN.matcher(text).find())
      items.add(
          Kind.CHANGE,
          file,
          0,
          "The file configures an embedded engine, which the starter does not start.",
          "Remove the engine's beans, and configure the starter with properties.");
    if (TENANT.matcher(text).find())
      items.add(
          Kind.CHANGE,
          file,
          0,
          "A process archive has a tenant, and the starter serves only that of its client.",
          "Enable multi-tenancy, set skep.client.tenant-id, and run one application for each tenant.");
  }

  /// Loads one entry at a time, to know its line.
  private void readProperties(Path file, String text) throws IOException {
    List<String> lines = text.lines().toList();
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      if (lines.get(first).strip().matches("[#!].*")) continue;
      while (next < lines.size() && isContinued(lines.get(next - 1))) next++;
      var entry = new Properties();
      entry.load(new StringReader(String.join("\n", lines.subList(first, next))));
      for (String name : entry.stringPropertyNames())
        checkProperty(file, first + 1, name, entry.getProperty(name, ""));
    }
  }

  private static boolean isContinued(String line) {
    return line.replace("\\\\", "").endsWith("\\");
  }

  private record Section(String prefix, MappingNode node) {}

  private void readYaml(Path file, String text) {
    // Maven replaces @name@ before Spring reads the file.
    String yaml = text.replaceAll("@[\\w.-]+@", "filtered");
    var settings = LoadSettings.builder().setBufferSize(yaml.length() + 1).build();
    var open = new ArrayDeque<Section>();
    for (Node document : new Compose(settings).composeAllFromString(yaml))
      if (document instanceof MappingNode mapping) open.add(new Section("", mapping));
    int keys = 0;
    while (!open.isEmpty()) {
      Section section = open.remove();
      for (NodeTuple entry : section.node().getValue()) {
        if (++keys > MOST_KEYS || section.prefix().length() > LONGEST_NAME)
          throw new IllegalArgumentException("Expected fewer keys");
        if (!(entry.getKeyNode() instanceof ScalarNode key)) continue;
        String name = section.prefix() + key.getValue();
        if (entry.getValueNode() instanceof MappingNode inner) {
          open.add(new Section(key.getValue().equals("<<") ? section.prefix() : name + ".", inner));
        } else if (key.getValue().equals("<<")) {
          throw new IllegalArgumentException("Expected one mapping to merge");
        } else {
          String value = entry.getValueNode() instanceof ScalarNode one ? one.getValue() : "[]";
          int line = key.getStartMark().map(Mark::getLine).orElse(-1) + 1;
          if (!value.isEmpty()) checkProperty(file, line, name, value);
        }
      }
    }
  }

  /// No message shows a value, which may be a password.
  private void checkProperty(Path file, int line, String name, String value) {
    if (ELSEWHERE.matcher(name).matches())
      items.unchecked(
          file,
          line,
          name + " loads properties from elsewhere",
          "Check them for camunda.bpm and operaton.bpm properties.");
    Matcher engine = ENGINE.matcher(name);
    if (!engine.matches()) return;
    Rule rule = table.ruleFor(engine.group(1), value);
    String message = "The property %s has no effect.".formatted(name);
    switch (rule.support()) {
      case HONORED -> {}
      case UNNEEDED -> items.add(Kind.NOTE, file, line, message + " " + rule.text(), "Nothing.");
      case UNSUPPORTED ->
          items.add(
              Kind.CHANGE,
              file,
              line,
              "The property %s does not work as before.".formatted(name),
              rule.text());
    }
  }
}
