package io.skep.adapter.export;

import io.skep.harness.Await;
import java.time.Duration;
import java.util.function.BooleanSupplier;

final class Patience {
  private Patience() {}

  static void await(String what, BooleanSupplier condition) {
    Await.within(Duration.ofSeconds(60)).every(2).until(what, condition::getAsBoolean);
  }
}
