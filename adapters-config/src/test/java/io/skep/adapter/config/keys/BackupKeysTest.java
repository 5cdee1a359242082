package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Given;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeysTest {
  @TempDir Path directory;

  private Given given(String endpoint) {
    return new Given(directory)
        .yaml(
            "zeebe.broker.data.backup: {store: S3, s3: {bucketName: b, endpoint: '%s'}}"
                .formatted(endpoint));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:9000", "minio:9000", "minio", "s3://bucket", "http://"})
  void shouldNameAnEndpointThatIsNoHttpAddress(String endpoint) {
    var refusal = assertThrows(ConfigurationException.class, given(endpoint)::broker);

    assertTrue(refusal.getMessage().contains("s3.endpoint to be an address"), refusal::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:9000", "https://minio/s3", "https://[::1]:9000"})
  void shouldTakeAnHttpAddress(String endpoint) {
    assertDoesNotThrow(given(endpoint)::broker);
  }
}
