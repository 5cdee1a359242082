package io.skep.domain.engine.process.usertask.listener;

import io.skep.domain.encoding.Numbered;

/// The origin of a global listener's definition.
public enum ListenerSource implements Numbered {
  /// A broker's configuration.
  CONFIGURATION(1),
  /// A client.
  API(2);

  private final int number;

  ListenerSource(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
