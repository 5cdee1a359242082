package io.skep.spring.client;

/// Finds the codes of problems from releases up to 0.4, which have only a message. `ErrorTextsTest`
/// ties each text to the class that produces it.
final class FrozenTexts {
  private FrozenTexts() {}

  /// Returns an empty string if this library needs no code for the message.
  static String codeOf(String message) {
    if (message.contains("The request has run once")) return "RESPONSE_NOT_STORED";
    if (message.contains("waits for a listener")) return "TASK_LISTENER_RUNNING";
    return "";
  }
}
