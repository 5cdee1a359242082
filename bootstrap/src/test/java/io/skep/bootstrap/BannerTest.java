package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.domain.Certificates;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BannerTest {
  private static final String REST = " and deploy a process. Press Ctrl-C to stop.";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "server.port=0, http://localhost:8123/",
    "server.address=127.0.0.1, http://localhost:8123/",
    "server.address=::, http://localhost:8123/",
    "server.address=127.0.0.2, http://127.0.0.2:8123/",
    "server.address=::1, http://[::1]:8123/",
    "server.servlet.context-path=/skep, http://localhost:8123/"
  })
  void shouldEndWithTheAddressOfTheConsole(String setting, String address) {
    var gateway = GatewayConfig.of(configuration(Role.GATEWAY, setting));

    for (Banner banner :
        List.of(Banner.of(broker(setting), 8123, true), Banner.of(gateway, 8123, true)))
      assertEquals("Next: open the console at " + address + REST, banner.lines().getLast());
  }

  @Test
  void shouldUseHttpsIfTheRestApiHasACertificate() throws Exception {
    // given
    var identity = Certificates.make(directory, "gateway");
    BrokerConfig config =
        broker(
            "zeebe.broker.gateway.security.enabled=true",
            "zeebe.broker.gateway.security.certificateChainPath=" + identity.chainFile(),
            "zeebe.broker.gateway.security.privateKeyPath=" + identity.keyFile());

    // when
    Banner banner = Banner.of(config, 8080, true);

    // then
    assertEquals(
        "Next: open the console at https://localhost:8080/" + REST, banner.lines().getLast());
  }

  @Test
  void shouldPointToTheGrpcPortIfThereIsNoConsole() {
    Banner notBuilt = Banner.of(broker(), 8080, false);
    Banner notListening = Banner.of(broker(), null, true);

    for (Banner banner : List.of(notBuilt, notListening)) {
      assertEquals(
          "Next: point a Zeebe client at http://localhost:26500" + REST, banner.lines().getLast());
      assertFalse(banner.text(0).contains("and the console"), banner.text(0));
    }
  }

  @Test
  void shouldAskForAGatewayIfTheBrokerHasNone() {
    Banner banner = Banner.of(broker("zeebe.broker.gateway.enable=false"), null, true);

    assertTrue(banner.lines().getLast().startsWith("Next: start a gateway"), banner.text(0));
  }

  private BrokerConfig broker(String... settings) {
    return BrokerConfig.of(configuration(Role.BROKER, settings));
  }

  private Configuration configuration(Role role, String... settings) {
    return Configuration.load(
        role, new Inputs(List.of(settings), Map.of(), Map.of(), null, directory, directory));
  }
}
