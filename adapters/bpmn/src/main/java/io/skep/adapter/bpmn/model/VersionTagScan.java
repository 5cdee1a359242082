package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.adapter.bpmn.model.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Finds the version tag of a deployed process in one pass over its file, without a tree, a schema
/// or expressions.
///
/// A replica that scans must get the same result as one that has parsed the file. So the scan
/// accepts only the usual way to write a tag, and has no result for anything else.
public final class VersionTagScan extends DefaultHandler {
  private static final int PROCESS_DEPTH = 2;

  private final String processId;
  private int depth;
  private int matchingProcesses;
  private boolean isInProcess;
  private boolean isInExtensions;
  private boolean needsParsing;
  private @Nullable String tag;

  private VersionTagScan(String processId) {
    this.processId = processId;
  }

  /// See [io.skep.domain.expression.ProcessReader#scanVersionTag].
  public static Optional<String> of(byte[] content, String processId) {
    var scan = new VersionTagScan(processId);
    try {
      parser().parse(new ByteArrayInputStream(content), scan);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      // The full parser reports what is wrong.
      return Optional.empty();
    }
    if (scan.needsParsing || scan.matchingProcesses != 1) return Optional.empty();
    return Optional.of(scan.tag == null ? "" : scan.tag);
  }

  static SAXParser parser() throws ParserConfigurationException, SAXException {
    var factory = SAXParserFactory.newDefaultNSInstance();
    factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    SAXParser parser = factory.newSAXParser();
    XmlLimits.set(parser);
    return parser;
  }

  @Override
  public void startElement(String namespace, String name, String qualified, Attributes attributes) {
    depth++;
    boolean isBpmn = namespace.equals(BpmnXml.NAMESPACE);
    if (depth == PROCESS_DEPTH) {
      isInProcess =
          isBpmn && name.equals("process") && processId.equals(attributes.getValue("", "id"));
      if (isInProcess) matchingProcesses++;
    }
    if (!isInProcess) return;
    if (depth == PROCESS_DEPTH + 1) isInExtensions = isBpmn && name.equals("extensionElements");
    if (name.equals("versionTag")) readTag(namespace, attributes);
    for (int i = 0; i < attributes.getLength(); i++)
      needsParsing |= attributes.getValue(i).contains(ConnectorReader.INBOUND_TYPE);
  }

  private void readTag(String namespace, Attributes attributes) {
    String value = attributes.getValue("", "value");
    boolean isUsual =
        tag == null
            && depth == PROCESS_DEPTH + 2
            && isInExtensions
            && namespace.equals(Extensions.NAMESPACE)
            && attributes.getLength() == 1
            && value != null;
    if (isUsual) tag = value;
    else needsParsing = true;
  }

  @Override
  public void endElement(String namespace, String name, String qualified) {
    depth--;
  }
}
