package io.skep.adapter.bpmn.model;

import io.skep.domain.expression.SourcePosition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.ext.DefaultHandler2;

/// Finds the line and the name of each element of an XML file that has an ID.
public final class PositionScan extends DefaultHandler2 {
  private final Map<String, SourcePosition> found = new HashMap<>();
  private @Nullable Locator locator;

  /// The parser reports where a tag ends. It begins where the previous content ended.
  private int lastLine;

  private PositionScan() {}

  /// See [io.skep.domain.expression.ProcessReader#positions].
  public static Map<String, SourcePosition> of(byte[] content) {
    var scan = new PositionScan();
    try {
      var parser = VersionTagScan.parser();
      parser.setProperty("http://xml.org/sax/properties/lexical-handler", scan);
      parser.parse(new ByteArrayInputStream(content), scan);
    } catch (SAXException | IOException | ParserConfigurationException _) {
      // The deployment reports the error.
    }
    return scan.found;
  }

  @Override
  public void setDocumentLocator(Locator locator) {
    this.locator = locator;
  }

  @Override
  public void startElement(String namespace, String tag, String qualified, Attributes attributes) {
    int previous = lastLine;
    advance();
    String id = attributes.getValue("", "id");
    if (id == null) return;
    String name = Objects.requireNonNullElse(attributes.getValue("", "name"), "");
    found.putIfAbsent(id, new SourcePosition(previous == 0 ? lastLine : previous, name));
  }

  @Override
  public void endElement(String namespace, String tag, String qualified) {
    advance();
  }

  @Override
  public void characters(char[] text, int start, int length) {
    advance();
  }

  @Override
  public void comment(char[] text, int start, int length) {
    advance();
  }

  private void advance() {
    if (locator != null) lastLine = locator.getLineNumber();
  }
}
