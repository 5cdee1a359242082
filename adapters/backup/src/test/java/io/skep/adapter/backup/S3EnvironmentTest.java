package io.skep.adapter.backup;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Regions and credentials that the SDK finds. System properties stand for its variables.
@Isolated
class S3EnvironmentTest {
  private static final String ROLE = "arn:aws:iam::123456789012:role/backups";

  @TempDir Path directory;
  private final Properties before = (Properties) System.getProperties().clone();
  private FakeS3 service;

  @BeforeEach
  void start() throws IOException {
    service = new FakeS3();
    assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null && System.getenv("AWS_REGION") == null);
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.endpointUrlSts", service.address());
    System.setProperty("aws.profile", "default");
    System.setProperty("aws.configFile", directory.resolve("config").toString());
    System.setProperty("aws.sharedCredentialsFile", directory.resolve("credentials").toString());
  }

  @AfterEach
  void stop() {
    System.setProperties(before);
    service.close();
  }

  private void assertSigned(String expected, String region, String key) throws IOException {
    var settings =
        new BackupSettings.S3(
            "backups", service.address(), region, key, key, true, "", Duration.ofMinutes(1));
    new S3Store(settings).write("file", new byte[1]);
    assertTrue(service.authorization.contains(expected), service.authorization);
  }

  @Test
  void shouldSignForTheNearestRegionThatIsNamed() throws IOException {
    assertSigned("/us-east-1/s3/", null, "key");

    Files.writeString(directory.resolve("config"), "[default]\nregion = eu-west-3\n");
    assertSigned("/eu-west-3/s3/", null, "key");

    System.setProperty("aws.region", "eu-central-1");
    assertSigned("/eu-central-1/s3/", null, "key");
    assertSigned("/ap-south-1/s3/", "ap-south-1", "key");
  }

  @Test
  void shouldAssumeTheRoleOfAWebIdentity() throws IOException {
    // given
    Path token = Files.writeString(directory.resolve("token"), "of-the-pod");
    System.setProperty("aws.region", "eu-central-1");
    System.setProperty("aws.webIdentityTokenFile", token.toString());
    System.setProperty("aws.roleArn", ROLE);

    // then
    assertSigned("Credential=OFROLE/", null, null);
    assertTrue(service.assumed.contains("WebIdentityToken=of-the-pod"), service.assumed);
  }

  @Test
  @Tag("slow")
  void shouldAssumeTheRoleOfAProfile() throws IOException {
    // given
    System.setProperty("aws.region", "eu-central-1");
    Files.writeString(
        directory.resolve("config"),
        """
        [default]
        region = eu-central-1
        role_arn = %s
        source_profile = base
        [profile base]
        aws_access_key_id = name
        aws_secret_access_key = key
        """
            .formatted(ROLE));

    // then
    assertSigned("Credential=OFROLE/", null, null);
    assertTrue(service.assumed.contains("RoleArn=" + ROLE), service.assumed);
  }
}
