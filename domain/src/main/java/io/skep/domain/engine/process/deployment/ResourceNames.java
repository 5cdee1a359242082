package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.JsonLimits;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads and completes the extensions of deployed files. The extension determines how a file is
/// parsed.
public final class ResourceNames {
  private static final Set<String> LANGUAGES = Set.of("bpmn", "xml", "dmn", "form", "rpa");

  /// How many bytes at the start of a file are searched for the root element.
  private static final int HEAD_BYTES = 16 * 1024;

  private static final Pattern DEFINITIONS = Pattern.compile("<(?:([\\w.-]+):)?definitions\\s");

  private ResourceNames() {}

  /// The extension in lower case, or the whole name if it has no dot.
  public static String ending(String name) {
    return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
  }

  /// Adds the extension to a model or form whose name has none, based on its content. Browsers and
  /// Node.js send a nameless file as `blob`, which would be stored as a plain file and never run. A
  /// name with another extension, such as `order.bpmn.bak`, stays unchanged.
  ///
  /// @return the same file if it needs no other name
  /// @throws io.skep.domain.limit.LimitExceededException if the file may be a form and exceeds the
  ///   JSON limits
  public static Resource completed(Resource file) {
    String name = file.name();
    String own = name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    if (own.isBlank() || own.contains(".") || LANGUAGES.contains(ending(name))) return file;
    String ending = endingFor(file.content());
    return ending.isEmpty() ? file : new Resource(name + ending, file.content());
  }

  private static String endingFor(byte[] content) {
    String head =
        SavedText.lenient(Arrays.copyOf(content, Math.min(content.length, HEAD_BYTES))).strip();
    if (head.startsWith("{")) return isForm(SavedText.jsonInUtf8(content)) ? ".form" : "";
    String root = fromRoot(head);
    var definitions = DEFINITIONS.matcher(root);
    if (!definitions.lookingAt()) return "";
    String prefix = definitions.group(1) == null ? "" : ":" + Pattern.quote(definitions.group(1));
    var namespace =
        Pattern.compile("\\sxmlns" + prefix + "\\s*=\\s*[\"']https?://www\\.omg\\.org/spec/(\\w+)/")
            .matcher(root);
    if (!namespace.find()) return "";
    return switch (namespace.group(1)) {
      case "BPMN" -> ".bpmn";
      case "DMN" -> ".dmn";
      default -> "";
    };
  }

  /// What follows the declarations and comments at the beginning of XML.
  private static String fromRoot(String xml) {
    int at = 0;
    while (xml.startsWith("<?", at) || xml.startsWith("<!", at)) {
      int end = xml.indexOf(xml.startsWith("<!--", at) ? "-->" : ">", at);
      at = end < 0 ? -1 : xml.indexOf('<', end);
      if (at < 0) return "";
    }
    return xml.substring(at);
  }

  private static boolean isForm(byte[] content) {
    // Other JSON is not held to the limits of forms.
    String text = SavedText.lenient(content);
    if (!text.contains("\"components\"") || !text.contains("\"schemaVersion\"")) return false;
    JsonLimits.check(content);
    try {
      JsonObject json = JsonObject.parse(content);
      return json.indexOf("components") >= 0 && json.indexOf("schemaVersion") >= 0;
    } catch (JsonSyntaxException _) {
      return false;
    }
  }
}
