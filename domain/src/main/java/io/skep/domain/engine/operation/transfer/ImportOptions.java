package io.skep.domain.engine.operation.transfer;

import io.skep.domain.encoding.Numbered;

/// The client's options for an import.
///
/// @param againIfEnded whether to import the instance again if its earlier import has ended
/// @param isDryRun whether to only validate the instance
public record ImportOptions(Suspension suspension, boolean againIfEnded, boolean isDryRun) {
  /// Installs an instance as it is written, once.
  public static final ImportOptions USUAL = new ImportOptions(Suspension.AS_WRITTEN, false, false);

  /// Selects which of the imported instances, root or called, are installed suspended.
  public enum Suspension implements Numbered {
    AS_WRITTEN(1),
    ALL(2),
    NONE(3);

    private final int number;

    Suspension(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
