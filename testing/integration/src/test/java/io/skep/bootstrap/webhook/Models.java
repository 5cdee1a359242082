package io.skep.bootstrap.webhook;

/// Processes with webhooks. Behind each webhook comes a job whose type is the id of its element, by
/// which a test sees the variables without a history.
final class Models {
  private Models() {}

  /// A file with one process; `elements` may have messages, which are moved before it.
  static String process(String id, String... elements) {
    var messages = new StringBuilder();
    var body = new StringBuilder();
    for (String element : elements) {
      int end = element.lastIndexOf("</message>");
      int cut = end < 0 ? 0 : end + "</message>".length();
      messages.append(element, 0, cut);
      body.append(element.substring(cut));
    }
    return ("<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'"
            + " xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>%s<process id='%s' isExecutable='true'>%s</process></definitions>")
        .formatted(messages, id, body);
  }

  /// @param properties each as `name value`
  static String noneStart(String id, String context, String... properties) {
    return "<startEvent id='%s'>%s</startEvent>".formatted(id, webhook(context, properties))
        + then(id);
  }

  static String messageStart(String id, String context, String... properties) {
    return "<message id='m-%s' name='%s'></message>".formatted(id, id)
        + "<startEvent id='%s'>%s%s</startEvent>"
            .formatted(id, webhook(context, properties), definition(id))
        + then(id);
  }

  /// A plain start event, for the elements that wait.
  static String start() {
    return "<startEvent id='start'/>";
  }

  /// An element that waits for a message of its name, with the variable `id` as the key.
  ///
  /// @param kind `catch`, `receive`, `boundary` or `handler`
  static String waiting(String kind, String id, String context, String... properties) {
    String webhook =
        webhook(context, properties)
            .replace(
                "</zeebe:properties>",
                property("correlationKeyExpression =request.body.id") + "</zeebe:properties>");
    String element =
        switch (kind) {
          case "catch" ->
              flow("start", id)
                  + "<intermediateCatchEvent id='%s'>%s%s</intermediateCatchEvent>"
                      .formatted(id, webhook, definition(id))
                  + then(id);
          case "receive" ->
              flow("start", id)
                  + "<receiveTask id='%s' messageRef='m-%s'>%s</receiveTask>"
                      .formatted(id, id, webhook)
                  + then(id);
          case "boundary" ->
              flow("start", "busy")
                  + task("busy", "nobody")
                  + "<boundaryEvent id='%s' attachedToRef='busy'>%s%s</boundaryEvent>"
                      .formatted(id, webhook, definition(id))
                  + then(id);
          default ->
              flow("start", "busy")
                  + task("busy", "nobody")
                  + "<subProcess id='sub' triggeredByEvent='true'><startEvent id='%s'>%s%s</startEvent>%s</subProcess>"
                      .formatted(id, webhook, definition(id), then(id));
        };
    return "<message id='m-%s' name='%s'><extensionElements><zeebe:subscription correlationKey='=id'/></extensionElements></message>"
            .formatted(id, id)
        + element;
  }

  static String task(String id, String type) {
    return "<serviceTask id='%s'><extensionElements><zeebe:taskDefinition type='%s'/></extensionElements></serviceTask>"
        .formatted(id, type);
  }

  static String webhook(String context, String... properties) {
    var all = new StringBuilder();
    for (String each : properties) all.append(property(each));
    all.append(property("inbound.type io.camunda:webhook:1"));
    all.append(property("inbound.context " + context));
    return "<extensionElements><zeebe:properties>%s</zeebe:properties></extensionElements>"
        .formatted(all);
  }

  private static String property(String nameAndValue) {
    String[] halves = nameAndValue.split(" ", 2);
    return "<zeebe:property name='%s' value='%s'/>"
        .formatted(halves[0], halves[1].replace("<", "&lt;"));
  }

  private static String definition(String id) {
    return "<messageEventDefinition messageRef='m-%s'/>".formatted(id);
  }

  private static String then(String id) {
    return flow(id, "after-" + id) + task("after-" + id, id);
  }

  private static String flow(String from, String to) {
    return "<sequenceFlow id='to-%s' sourceRef='%s' targetRef='%s'/>".formatted(to, from, to);
  }
}
