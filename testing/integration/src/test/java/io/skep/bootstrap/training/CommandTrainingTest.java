package io.skep.bootstrap.training;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Tag("cli")
class CommandTrainingTest {
  /// It says so if one of them does not.
  @Test
  @Timeout(60)
  void shouldTypeCommandsThatWork() {
    assertDoesNotThrow(CommandTraining::run);
    assertDoesNotThrow(CommandTraining::runModelCommands);
  }
}
