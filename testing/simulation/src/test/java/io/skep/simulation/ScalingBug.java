package io.skep.simulation;

/// Bugs that the scaling simulation has to find.
enum ScalingBug {
  /// A log reports that its members have changed, and keeps them.
  MEMBERS_NOT_CHANGED("has a vote"),
  /// A partition ignores the numbers of commands, so it publishes a repeated message again.
  COMMAND_NUMBERS_IGNORED("arrived twice");

  /// A part of the message of the failure.
  final String symptom;

  ScalingBug(String symptom) {
    this.symptom = symptom;
  }
}
