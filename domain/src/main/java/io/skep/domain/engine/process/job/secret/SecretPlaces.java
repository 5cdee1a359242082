package io.skep.domain.engine.process.job.secret;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an element instance keeps of the secrets in its inputs.
///
/// @param failedJobKey its last job for which the store could not be read; 0 if there was none
/// @param failures how often that was since the job was made or had an incident
public record SecretPlaces(List<SecretPlace> places, long failedJobKey, int failures) {
  private static final RecordForm<SecretPlaces> FORM = RecordForm.of(SecretPlaces.class);

  /// As it is stored; `null` if there are no places.
  public byte @Nullable [] toBytes() {
    return places.isEmpty() ? null : FORM.toBytes(this);
  }

  static SecretPlaces of(byte[] stored) {
    return FORM.read(new StateReader(stored));
  }
}
