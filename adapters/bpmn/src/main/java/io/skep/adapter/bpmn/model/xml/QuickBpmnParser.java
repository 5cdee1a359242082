package io.skep.adapter.bpmn.model.xml;

import io.camunda.zeebe.model.bpmn.impl.BpmnModelConstants;
import io.camunda.zeebe.model.bpmn.impl.BpmnModelInstanceImpl;
import io.camunda.zeebe.model.bpmn.impl.BpmnParser;
import java.io.IOException;
import java.io.InputStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.validation.Schema;
import org.camunda.bpm.model.xml.impl.instance.DomDocumentImpl;
import org.camunda.bpm.model.xml.impl.util.DomUtil;
import org.xml.sax.ErrorHandler;
import org.xml.sax.SAXException;

/// The library's parser, but it reads BPMN's schema once and not for every file, and checks each
/// file once and not twice: four fifths of the time went there.
public final class QuickBpmnParser extends BpmnParser {
  private final DocumentBuilderFactory documents;

  public QuickBpmnParser() {
    try {
      documents = documents(schemas.get(BpmnModelConstants.BPMN20_NS));
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("Expected an XML parser that can refuse document types", e);
    }
  }

  private static DocumentBuilderFactory documents(Schema schema)
      throws ParserConfigurationException {
    var factory = DocumentBuilderFactory.newInstance();
    factory.setNamespaceAware(true);
    factory.setIgnoringComments(true);
    factory.setExpandEntityReferences(false);
    factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
    factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    XmlLimits.set(factory);
    factory.setSchema(schema);
    return factory;
  }

  @Override
  public BpmnModelInstanceImpl parseModelFromStream(InputStream content) {
    return createModelInstance(DomUtil.parseInputStream(documents, content));
  }

  /// Reads a file whatever the schema says of it.
  BpmnModelInstanceImpl parseDespite(InputStream content, ErrorHandler faults)
      throws ParserConfigurationException, SAXException, IOException {
    var builder = documents.newDocumentBuilder();
    builder.setErrorHandler(faults);
    return createModelInstance(new DomDocumentImpl(builder.parse(content)));
  }
}
