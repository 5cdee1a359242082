package io.skep.adapter.config.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Given;
import io.skep.adapter.config.Role;
import io.skep.domain.Certificates;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialFilesTest {
  private static final String SECURITY = "zeebe.broker.network.security.";

  @TempDir Path directory;
  private Given given;

  @BeforeEach
  void enable() {
    given = new Given(directory).argument(SECURITY + "enabled=true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"EC", "RSA"})
  @Tag("slow")
  void shouldReadPemFiles(String algorithm) throws Exception {
    // given
    var made = Certificates.make(directory, "member", algorithm, "+0d");

    // when
    var read = CredentialFiles.pem(made.chainFile(), made.keyFile());

    // then
    assertEquals(made.certificate(), read.chain().getFirst());
    assertEquals(made.key(), read.key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"EC", "RSA"})
  @Tag("slow")
  void shouldReadKeysInPkcs1AndSec1(String algorithm) throws Exception {
    // given: PKCS #8 ends in such a key, behind a version, an algorithm and headers
    var made = Certificates.make(directory, "member", algorithm, "+0d");
    byte[] der = made.key().getEncoded();
    int at = content(der, 0) + 3;
    at = content(der, at + 2 + der[at + 1]);
    String key = Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(der, at, der.length));
    Path file =
        Files.writeString(
            directory.resolve("old.pem"),
            "-----BEGIN %s PRIVATE KEY-----\n%s\n-----END %s PRIVATE KEY-----\n"
                .formatted(algorithm, key, algorithm));

    // then
    assertEquals(made.key(), CredentialFiles.pem(made.chainFile(), file).key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  @Tag("slow")
  void shouldReadPemFilesWithAByteOrderMark(String charset) throws Exception {
    var made = Certificates.make(directory, "member");
    for (Path file : List.of(made.chainFile(), made.keyFile()))
      Files.write(file, ("\uFEFF" + Files.readString(file)).getBytes(Charset.forName(charset)));

    var read = CredentialFiles.pem(made.chainFile(), made.keyFile());

    assertEquals(made.certificate(), read.chain().getFirst());
  }

  /// Where the content of a DER element begins.
  private static int content(byte[] der, int at) {
    return at + 2 + (der[at + 1] < 0 ? der[at + 1] & 0x7f : 0);
  }

  @Test
  @Tag("slow")
  void shouldGiveEachPortTheTlsThatCamundasKeysAskFor() throws Exception {
    // given
    var grpc = Certificates.make(directory, "grpc");
    var http = Certificates.make(directory, "http");
    String cluster = "CAMUNDA_SECURITY_TRANSPORTLAYERSECURITY_CLUSTER_";
    var camunda =
        new Given(directory)
            .argument("camunda.api.grpc.ssl.enabled=true")
            .argument("camunda.api.grpc.ssl.certificate=" + grpc.chainFile())
            .argument("camunda.api.grpc.ssl.certificate-private-key=" + grpc.keyFile())
            .variable(cluster + "ENABLED", "true")
            .variable(cluster + "CERTIFICATECHAINPATH", grpc.chainFile().toString())
            .variable(cluster + "CERTIFICATEPRIVATEKEYPATH", grpc.keyFile().toString());
    assertEquals(
        grpc.key(), BrokerConfig.of(camunda.broker()).rest().credentials().identity().key());
    assertNull(BrokerConfig.of(camunda.broker()).monitoring().credentials());

    // when
    camunda
        .variable("SERVER_SSL_KEY_STORE", "file:" + http.store())
        .variable("SERVER_SSL_KEYSTOREPASSWORD", http.password())
        .variable("MANAGEMENT_SERVER_SSL_ENABLED", "true");
    var broker = BrokerConfig.of(camunda.broker());
    var gateway = GatewayConfig.of(camunda.gateway());

    // then
    assertEquals(grpc.key(), broker.gatewayApi().credentials().identity().key());
    assertEquals(grpc.key(), broker.internalApi().credentials().identity().key());
    assertEquals(http.key(), broker.rest().credentials().identity().key());
    assertEquals(http.key(), broker.monitoring().credentials().identity().key());
    assertEquals(grpc.key(), gateway.member().credentials().identity().key());
    assertEquals(http.key(), gateway.rest().credentials().identity().key());
    assertEquals(http.key(), gateway.monitoring().credentials().identity().key());
    assertTrue(broker.monitoring().certificates().containsValue(broker.rest().credentials()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"server.ssl.", "management.server.ssl."})
  void shouldNotServePlainTextWhereTlsIsAskedForWithoutACertificate(String prefix) {
    // when
    var configuration = new Given(directory).argument(prefix + "enabled=true").broker();

    // then
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> BrokerConfig.of(configuration));
    assertTrue(refusal.getMessage().contains(prefix + "certificate"), refusal::getMessage);
  }

  @Test
  void shouldReadAKeyStore() {
    // given
    var made = Certificates.make(directory, "member");
    given
        .argument(SECURITY + "keyStore.filePath=" + made.store())
        .argument(SECURITY + "keyStore.password=" + made.password());

    // when
    var config = BrokerConfig.of(given.broker());

    // then
    assertEquals(made.key(), config.commandApi().credentials().identity().key());
    assertEquals(made.key(), config.internalApi().credentials().identity().key());
    assertNull(config.gatewayApi().credentials());
  }

  @Test
  @Tag("slow")
  void shouldTakeTheGatewaysCertificatesForTheOneInABroker() throws Exception {
    // given
    var made = Certificates.make(directory, "gateway");
    var gateway =
        new Given(directory)
            .argument("zeebe.gateway.security.enabled=true")
            .argument("zeebe.gateway.security.certificateChainPath=" + made.chainFile())
            .argument("zeebe.gateway.security.privateKeyPath=" + made.keyFile());

    // when
    var inBroker = BrokerConfig.of(gateway.broker());
    var ofItsOwn = GatewayConfig.of(gateway.load(Role.GATEWAY));

    // then
    assertEquals(made.key(), inBroker.gatewayApi().credentials().identity().key());
    assertNull(inBroker.commandApi().credentials());
    assertEquals(made.key(), ofItsOwn.gatewayApi().credentials().identity().key());
    assertNull(ofItsOwn.member().credentials());
  }

  @Test
  @Tag("slow")
  void shouldNameTheFileThatIsNotThere() throws Exception {
    // given
    var made = Certificates.make(directory, "member");

    // then
    assertRefused("no-such.crt", directory.resolve("no-such.crt"), made.keyFile());
    assertRefused("no-such.key", made.chainFile(), directory.resolve("no-such.key"));
  }

  @Test
  @Tag("slow")
  void shouldNameTheFileThatIsNoCertificateOrKey() throws Exception {
    // given
    var made = Certificates.make(directory, "member");
    Path broken = Files.writeString(directory.resolve("broken.pem"), "nothing of use");
    Path old =
        Files.writeString(
            directory.resolve("old.pem"),
            "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");

    // then
    assertRefused("broken.pem", broken, made.keyFile());
    assertRefused("broken.pem", made.chainFile(), broken);
    assertRefused("openssl pkcs8 -topk8", made.chainFile(), old);
  }

  @Test
  @Tag("slow")
  void shouldRefuseTheKeyOfAnotherCertificate() throws Exception {
    // given
    var one = Certificates.make(directory, "one");
    var other = Certificates.make(directory, "other");

    // then
    assertRefused("other.p12.key", one.chainFile(), other.keyFile());
  }

  @Test
  @Tag("slow")
  void shouldRefuseACertificateWhoseTimeIsOver() throws Exception {
    // given
    var old = Certificates.make(directory, "old", "EC", "-3d");

    // then
    assertRefused("valid now", old.chainFile(), old.keyFile());
  }

  @Test
  @Tag("slow")
  void shouldNameTheKeyStoreThatThePasswordDoesNotOpen() {
    // given
    var made = Certificates.make(directory, "member");

    // when
    var refusal =
        assertThrows(
            IllegalArgumentException.class,
            () -> CredentialFiles.keyStore(made.store(), "mistaken"));

    // then
    assertTrue(refusal.getMessage().contains(made.store().toString()), refusal::getMessage);
  }

  @Test
  void shouldAskForWhatIsMissing() {
    // when
    var configuration = given.argument(SECURITY + "certificateChainPath=a.crt").broker();

    // then
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> BrokerConfig.of(configuration));
    assertTrue(refusal.getMessage().contains(SECURITY + "privateKeyPath"), refusal::getMessage);
  }

  private static void assertRefused(String why, Path chain, Path key) {
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> CredentialFiles.pem(chain, key));
    assertTrue(refusal.getMessage().contains(why), refusal::getMessage);
  }
}
