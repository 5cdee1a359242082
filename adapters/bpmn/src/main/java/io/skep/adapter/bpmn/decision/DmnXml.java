package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.adapter.bpmn.model.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.camunda.bpm.model.dmn.Dmn;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.impl.DmnParser;
import org.camunda.bpm.model.xml.ModelException;

/// Parses XML and checks it against DMN's schema, within our own limits. The library reads through
/// this as well.
final class DmnXml extends Dmn {
  static {
    INSTANCE = new DmnXml();
  }

  private final DmnParser parser =
      new DmnParser() {
        @Override
        protected void configureFactory(DocumentBuilderFactory factory) {
          super.configureFactory(factory);
          XmlLimits.set(factory);
        }
      };

  private DmnXml() {}

  static DmnModelInstance parse(byte[] content) throws UnreadableModelException {
    try {
      return readModelFromStream(new ByteArrayInputStream(content));
    } catch (ModelException e) {
      throw UnreadableModelException.of(e, "DMN", content);
    }
  }

  @Override
  protected DmnModelInstance doReadModelFromInputStream(InputStream content) {
    return content instanceof Parsed parsed ? parsed.model : parser.parseModelFromStream(content);
  }

  /// For the library, which takes only streams: it gets the tree that is there, not a second one.
  static InputStream streamOf(DmnModelInstance model) {
    return new Parsed(model);
  }

  private static final class Parsed extends ByteArrayInputStream {
    private final DmnModelInstance model;

    Parsed(DmnModelInstance model) {
      super(new byte[0]);
      this.model = model;
    }
  }
}
