package io.skep.bootstrap.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.skep.api.ClientException;
import io.skep.api.Credentials;
import io.skep.api.Endpoint;
import io.skep.api.Trust;
import io.skep.cli.Shell;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer;
import io.skep.domain.Certificates;
import io.skep.mover.http.SourceEndpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Clients of a server that has a self-signed certificate and responds with empty lists.
class TlsCommandsTest {
  private static HttpsServer server;
  private static String address;
  private static String pemFile;

  @AutoClose private final StubServer unused = new StubServer();
  private final Shell shell = new Shell(unused);

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    var certificate = Certificates.make(directory, "gateway");
    char[] password = certificate.password().toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(certificate.store().toFile(), password), password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String json = exchange.getRequestMethod().equals("GET") ? "[]" : "{\"items\": []}";
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(UTF_8));
          }
        });
    server.start();
    address = "https://127.0.0.1:" + server.getAddress().getPort();
    pemFile = certificate.chainFile().toString();
  }

  @AfterAll
  static void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "access, audit, --address, No matching audit log entries",
    "backup, list, --monitoring, No backups yet"
  })
  void shouldTrustACertificateOnlyWithTheCaOption(
      String noun, String verb, String option, String output) {
    Result rejected = shell.run(List.of(noun, verb, option, address));
    Result trusted = shell.run(List.of(noun, verb, option, address, "--ca", pemFile));

    assertEquals(1, rejected.code());
    assertTrue(rejected.err().contains("add --ca FILE"), rejected.err());
    assertEquals(0, trusted.code(), trusted.err());
    assertTrue(trusted.out().startsWith(output), trusted.out());
  }

  @Test
  void shouldRejectAMissingCaFile() {
    Result result =
        shell.run(List.of("access", "audit", "--address", address, "--ca", "missing.pem"));

    assertEquals(2, result.code());
    assertEquals(
        "Cannot read certificates in 'missing.pem' of --ca: there is no such file or directory",
        result.err().strip());
  }

  @Test
  void shouldNameTheCallersSettingIfAnEndpointRejectsACertificate() {
    try (var target =
            new Endpoint(URI.create(address), Credentials.NONE, new Trust("", "--ca"), "");
        var source = SourceEndpoint.open(address, Map.of())) {
      String ofTarget = assertThrows(ClientException.class, () -> target.get("/")).getMessage();
      String ofSource = assertThrows(ClientException.class, () -> source.get("/")).getMessage();

      assertTrue(ofTarget.endsWith("set --ca to its PEM file"), ofTarget);
      assertFalse(ofTarget.contains("SKEP_SOURCE"), ofTarget);
      assertTrue(ofSource.endsWith("set SKEP_SOURCE_CA_CERTIFICATE to its PEM file"), ofSource);
    }
  }

  @Test
  void shouldTrustTheCertificateOfASource() {
    try (var source = SourceEndpoint.open(address, Map.of("SKEP_SOURCE_CA_CERTIFICATE", pemFile))) {
      assertTrue(source.get("/").isArray());
    }
  }
}
