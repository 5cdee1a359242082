package io.skep.domain.engine.process.deployment;

/// The files that release 0.1 read: only BPMN, and only with an extension in lower case.
final class FormerResourceNames {
  private FormerResourceNames() {}

  static boolean accepts(String name) {
    String ending = name.substring(name.lastIndexOf('.') + 1);
    return ending.equals("bpmn") || ending.equals("xml");
  }
}
