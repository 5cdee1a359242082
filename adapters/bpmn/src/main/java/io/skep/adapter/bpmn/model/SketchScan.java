package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.xml.BpmnXml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Recognizes a BPMN file that has no executable process.
@NullMarked
public final class SketchScan extends DefaultHandler {
  private boolean isBpmn;
  private boolean isExecutable;

  private SketchScan() {}

  /// See [io.skep.domain.expression.ProcessReader#isSketch].
  public static boolean isSketch(byte[] content) {
    var scan = new SketchScan();
    try {
      VersionTagScan.parser().parse(new ByteArrayInputStream(content), scan);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      // The full parser reports what is wrong.
      return false;
    }
    return scan.isBpmn && !scan.isExecutable;
  }

  @Override
  public void startElement(String namespace, String name, String qualified, Attributes attributes) {
    if (!namespace.equals(BpmnXml.NAMESPACE)) return;
    isBpmn = true;
    String value = attributes.getValue("", "isExecutable");
    if (name.equals("process") && value != null)
      isExecutable |= !value.equals("false") && !value.equals("0");
  }
}
