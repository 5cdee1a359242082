package io.skep.devtools;

import io.skep.domain.expression.ProcessReader;

/// A command that reads models. The program passes it the reader before the command runs.
public interface ModelCommand {

  /// Is called before the command runs.
  ///
  /// @param reader parses BPMN, FEEL, DMN and forms as a broker of this version does
  void use(ProcessReader reader);
}
