package io.skep.domain.engine.process.element.model;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.ModelRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An element that a connector is meant to serve. The engine runs it like any other element.
///
/// @param type of the connector, such as `io.camunda:webhook:1`
/// @param messageName as the model has it, with a leading `=` if it is FEEL; empty without a
///   message
/// @param properties the `zeebe:properties` of an inbound connector, in document order
public record ConnectorElement(
    String elementId, String type, Trigger trigger, String messageName, List<Property> properties) {

  /// The property that has the address of an inbound connector.
  public static final String CONTEXT = "inbound.context";

  private static final Property CANDIDATE = new Property("skep.isCandidate", "true");

  /// One `zeebe:property`.
  public record Property(String name, String value) {}

  /// How a connector triggers the element.
  public enum Trigger implements Numbered {
    /// An outbound connector completes its job.
    JOB(1),
    /// The none start event of a process: by creating an instance.
    NONE_START(2),
    /// A message start event of a process.
    MESSAGE_START(3),
    /// An element of a running instance waits for a message.
    MESSAGE_CATCH(4),
    /// An inbound connector on an element that it cannot trigger, such as a timer.
    UNSUPPORTED(5);

    private final int number;

    Trigger(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  public boolean isInbound() {
    return trigger != Trigger.JOB;
  }

  /// The first value of a property; empty if there is none.
  public String property(String name) {
    for (Property property : properties) if (property.name().equals(name)) return property.value();
    return "";
  }

  /// The same element with the rules of its version, as its first property.
  public ConnectorElement with(ModelRules rules) {
    var all = new ArrayList<>(properties);
    all.addFirst(new Property(ModelRules.PROPERTY, rules.release()));
    return new ConnectorElement(elementId, type, trigger, messageName, all);
  }

  /// The same element with a property that says that its version is the candidate of a running
  /// rollout.
  public ConnectorElement asOfCandidate() {
    var all = new ArrayList<>(properties);
    all.add(CANDIDATE);
    return new ConnectorElement(elementId, type, trigger, messageName, all);
  }

  /// Whether [#asOfCandidate] has marked it.
  public boolean isOfCandidate() {
    return properties.contains(CANDIDATE);
  }

  /// The rules that [#with] has added; `null` if it has added none.
  public @Nullable ModelRules rules() {
    return ModelRules.named(property(ModelRules.PROPERTY));
  }

  /// The inbound context (address) that the element claims; empty if it claims none.
  public String context() {
    return property(CONTEXT).strip();
  }
}
