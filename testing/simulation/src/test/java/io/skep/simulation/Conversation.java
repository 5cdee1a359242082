package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;

/// The numbered messages of one correlation key. A message is sent after the one before has been
/// answered, so it must arrive after all that were acknowledged before it.
final class Conversation {
  /// The process that takes the messages, which is also their name.
  final String process;

  final String key;
  final int length;

  /// Of the instance that waits for the messages, 0 if there is none.
  long instanceKey;

  private final BitSet acknowledged = new BitSet();
  private final BitSet refused = new BitSet();
  private final BitSet arrived = new BitSet();

  Conversation(String process, String key, int length) {
    this.process = process;
    this.key = key;
    this.length = length;
  }

  void acknowledged(int number) {
    acknowledged.set(number);
  }

  /// The cluster has answered that it did not publish the message.
  void refused(int number) {
    assertFalse(arrived.get(number), () -> name(number) + " arrived, and was then refused");
    refused.set(number);
  }

  void arrived(int number) {
    assertFalse(arrived.get(number), () -> name(number) + " arrived twice");
    assertFalse(refused.get(number), () -> name(number) + " was refused, and arrived");
    int missing = firstMissing();
    assertTrue(
        missing < 0 || missing >= number,
        () -> "%s arrived, but message %d is lost or overtaken".formatted(name(number), missing));
    arrived.set(number);
  }

  /// The first message that is acknowledged and has not arrived, -1 if there is none.
  int firstMissing() {
    var missing = (BitSet) acknowledged.clone();
    missing.andNot(arrived);
    return missing.nextSetBit(0);
  }

  private String name(int number) {
    return "message %d of '%s' for '%s'".formatted(number, key, process);
  }

  @Override
  public String toString() {
    return "'%s' for '%s': acknowledged %s, arrived %s"
        .formatted(key, process, acknowledged, arrived);
  }
}
