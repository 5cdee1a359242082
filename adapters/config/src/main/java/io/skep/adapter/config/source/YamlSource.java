package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Paths;
import io.skep.adapter.config.value.Blanks;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// Settings from a YAML file, with the line that each stands on. Values are taken as they are
/// written: what `010` or `yes` means is for the key to say, not for YAML.
final class YamlSource {
  private static final int MAX_DEPTH = 32;

  /// Of one file. An alias within an alias within an alias makes millions of a few lines.
  private static final int MAX_VALUES = 200_000;

  private final Path file;
  private Map<String, Setting> settings = new LinkedHashMap<>();
  private int values;

  private YamlSource(Path file) {
    this.file = file;
  }

  /// @param file the path as messages show it
  /// @return the documents in the file, in their order
  /// @throws ConfigurationException if the file cannot be read or is not YAML
  static List<Document> read(Path path, Path file) {
    try {
      return new YamlSource(file).documents(TextFile.read(path, file));
    } catch (NoSuchFileException e) {
      throw new ConfigurationException("There is no configuration file at %s".formatted(file));
    } catch (IOException e) {
      throw new ConfigurationException(
          "Cannot read the configuration file %s: %s".formatted(file, e));
    }
  }

  /// JSON is YAML, but for tabs, which it has only between tokens.
  ///
  /// @param name of the variable that holds it, for messages
  /// @throws ConfigurationException if it is no JSON object
  static List<Setting> ofJson(String json, String name) {
    return new YamlSource(Path.of(name))
        .documents(json.replace('\t', ' ')).stream()
            .flatMap(document -> document.settings().stream())
            .toList();
  }

  private List<Document> documents(String text) {
    // The schema of YAML 1.2 that has merge keys, `<<: *other`, and takes `~` for nothing.
    var yaml =
        LoadSettings.builder()
            .setLabel(file.toString())
            .setUseMarks(true)
            .setSchema(new CoreSchema())
            .build();
    var documents = new ArrayList<Document>();
    try {
      for (Node root : new Compose(yaml).composeAllFromString(Blanks.inYaml(text))) {
        if (!(root instanceof MappingNode) && !isNull(root)) {
          throw new ConfigurationException(
              "Write keys and values such as `zeebe.broker.cluster.nodeId: 0` in %s"
                  .formatted(at(root)));
        }
        settings = new LinkedHashMap<>();
        walk(root, "", 0);
        documents.add(new Document(List.copyOf(settings.values())));
      }
    } catch (MarkedYamlEngineException e) {
      String line = e.getProblemMark().map(mark -> ":" + (mark.getLine() + 1)).orElse("");
      throw new ConfigurationException(
          "Invalid YAML in %s%s: %s. A colon, a space or an indentation may be missing"
              .formatted(file, line, e.getProblem()));
    } catch (ReaderException e) {
      long line = text.codePoints().limit(e.getPosition()).filter(c -> c == '\n').count() + 1;
      throw new ConfigurationException(
          "%s:%d has the control character U+%04X. Remove it"
              .formatted(file, line, e.getCodePoint()));
    } catch (YamlEngineException e) {
      throw new ConfigurationException("Invalid YAML in %s: %s".formatted(file, e.getMessage()));
    }
    return documents;
  }

  private void walk(Node node, String name, int depth) {
    if (depth > MAX_DEPTH) {
      throw new ConfigurationException(
          "The limit is %d levels of keys, but %s has more".formatted(MAX_DEPTH, at(node)));
    }
    if (++values > MAX_VALUES) {
      throw new ConfigurationException(
          "The limit is %d values, but %s has more".formatted(MAX_VALUES, file));
    }
    switch (node) {
      case MappingNode mapping -> {
        for (NodeTuple entry : mapping.getValue()) {
          String key = key(entry.getKeyNode());
          walk(entry.getValueNode(), name.isEmpty() ? key : name + "." + key, depth + 1);
        }
      }
      case SequenceNode sequence -> {
        var items = sequence.getValue();
        for (int i = 0; i < items.size(); i++) walk(items.get(i), name + "[" + i + "]", depth + 1);
        if (items.isEmpty()) put(name, "", node);
      }
      case ScalarNode scalar -> {
        // `key:` with nothing behind it, as when all that belongs to it is commented out.
        if (!isNull(scalar)) put(name, scalar.getValue(), node);
      }
      default -> throw new ConfigurationException("Use plain YAML at " + at(node));
    }
  }

  private String key(Node node) {
    if (node instanceof ScalarNode scalar) return scalar.getValue();
    throw new ConfigurationException("The key at %s is not a string".formatted(at(node)));
  }

  private void put(String name, String value, Node node) {
    var setting = new Setting(Paths.ofName(name), name, value, at(node));
    Setting before = settings.put(setting.path(), setting);
    if (before != null) {
      throw new ConfigurationException(
          "The key %s is at %s as well as at %s"
              .formatted(name, before.origin(), setting.origin()));
    }
  }

  private String at(Node node) {
    return file + node.getStartMark().map(mark -> ":" + (mark.getLine() + 1)).orElse("");
  }

  private static boolean isNull(Node node) {
    return node.getTag().equals(Tag.NULL);
  }
}
