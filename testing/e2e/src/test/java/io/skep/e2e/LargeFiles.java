package io.skep.e2e;

/// Deployable files of each kind that are large without being slow to parse.
///
/// Version tags stay in memory for good, so long ones fill a heap with hundreds of deployments
/// where usual ones would take hundreds of thousands.
///
/// @param fileBytes about how large a file is without its tag
/// @param tagBytes about how much heap a version tag takes
record LargeFiles(int fileBytes, int tagBytes) {
  /// A process that waits for the message `paid` by its variable `key`. The message `begin-ID`
  /// starts it too.
  String process(String id, int number) {
    return """
    <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="x"
        xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
      <message id="paid" name="paid">
        <extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements>
      </message>
      <message id="begin" name="begin-%1$s"/>
      <process id="%1$s" isExecutable="true">
        <documentation>%2$s</documentation>
        <extensionElements><zeebe:versionTag value="%3$s"/></extensionElements>
        <startEvent id="start"/>
        <startEvent id="on-message"><messageEventDefinition messageRef="begin"/></startEvent>
        <sequenceFlow id="flow" sourceRef="start" targetRef="wait"/>
        <sequenceFlow id="from-message" sourceRef="on-message" targetRef="wait"/>
        <receiveTask id="wait" messageRef="paid"/>
      </process>
    </definitions>
    """
        .formatted(id, text(number), tag(id, number));
  }

  /// A decision whose result is the number.
  String decision(String id, int number) {
    return """
    <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="of-%1$s" name="d"
        namespace="x" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
      <decision id="%1$s" name="d">
        <description>%2$s</description>
        <extensionElements><zeebe:versionTag value="%3$s"/></extensionElements>
        <variable name="result"/>
        <literalExpression><text>%4$d</text></literalExpression>
      </decision>
    </definitions>
    """
        .formatted(id, text(number), tag(id, number), number);
  }

  String form(String id, int number) {
    return """
    {"id": "%s", "versionTag": "%s", "components": [{"type": "text", "text": "%s"}]}
    """
        .formatted(id, tag(id, number), text(number));
  }

  String text(int number) {
    return number + "x".repeat(fileBytes);
  }

  /// One letter outside Latin-1 makes Java keep the whole string with two bytes for each character.
  /// The tag then takes half as much in requests and on disk as in the heap.
  private String tag(String id, int number) {
    return id + number + "Ω" + "t".repeat(tagBytes / 2);
  }
}
