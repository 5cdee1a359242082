package io.skep.cli.instance;

import io.skep.cli.output.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Reads the signals and conditions of boundary events and event sub-processes from a process'
/// file. The history has their messages and timers, but not these.
final class ModelTriggers {
  private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";

  /// @param holder the id of the activity, sub-process or process that listens while it is active
  /// @param subProcess the id of the event sub-process that it starts, else empty
  /// @param words what it waits for
  record Trigger(String event, String holder, String subProcess, String words) {}

  private final List<Trigger> triggers = new ArrayList<>();

  /// By the id of an interrupting event sub-process, that of its scope.
  private final Map<String, String> interrupting = new HashMap<>();

  /// @throws Problem if the file is no XML
  ModelTriggers(byte[] file, String processId) {
    try {
      var factory = DocumentBuilderFactory.newDefaultNSInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      var source = new InputSource(new ByteArrayInputStream(file));
      source.setEncoding("UTF-8");
      var builder = factory.newDocumentBuilder();
      // Without a handler it prints its errors.
      builder.setErrorHandler(new DefaultHandler());
      Element root = builder.parse(source).getDocumentElement();
      var signals = new HashMap<String, String>();
      for (Element signal : below(root, "signal"))
        signals.put(signal.getAttribute("id"), signal.getAttribute("name"));
      for (Element process : below(root, "process"))
        if (process.getAttribute("id").equals(processId)) read(process, signals);
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new Problem(
          "Expected the BPMN file of '%s', but: %s".formatted(processId, e.getMessage()), e);
    }
  }

  /// Those that listen.
  ///
  /// @param active ids of the active elements, and of the process
  List<Trigger> of(Set<String> active) {
    var interrupted = new HashSet<String>();
    interrupting.forEach(
        (subProcess, scope) -> {
          if (active.contains(subProcess)) interrupted.add(scope);
        });
    return triggers.stream()
        .filter(each -> active.contains(each.holder()))
        .filter(each -> each.subProcess().isEmpty() || !interrupted.contains(each.holder()))
        .toList();
  }

  private void read(Element process, Map<String, String> signals) {
    for (Element event : below(process, "boundaryEvent"))
      add(event, event.getAttribute("attachedToRef"), "", signals);
    for (Element event : below(process, "startEvent")) {
      var parent = (Element) event.getParentNode();
      if (!parent.getAttribute("triggeredByEvent").equals("true")) continue;
      String scope = ((Element) parent.getParentNode()).getAttribute("id");
      if (!event.getAttribute("isInterrupting").equals("false"))
        interrupting.put(parent.getAttribute("id"), scope);
      add(event, scope, parent.getAttribute("id"), signals);
    }
  }

  private void add(Element event, String holder, String subProcess, Map<String, String> signals) {
    String id = event.getAttribute("id");
    for (Element signal : below(event, "signalEventDefinition")) {
      String name = signals.getOrDefault(signal.getAttribute("signalRef"), "");
      triggers.add(new Trigger(id, holder, subProcess, "signal " + name));
    }
    for (Element condition : below(event, "condition"))
      triggers.add(
          new Trigger(id, holder, subProcess, "condition " + condition.getTextContent().strip()));
  }

  private static List<Element> below(Element parent, String name) {
    NodeList nodes = parent.getElementsByTagNameNS(BPMN, name);
    var elements = new ArrayList<Element>();
    for (int i = 0, count = nodes.getLength(); i < count; i++)
      elements.add((Element) nodes.item(i));
    return elements;
  }
}
