package io.skep.adapter.config;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.HistoryKeys;
import io.skep.adapter.config.keys.ListenerKeys;
import io.skep.adapter.config.keys.MemberKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.keys.PartitioningKeys;
import io.skep.adapter.config.keys.RecordKeys;
import io.skep.adapter.config.keys.RestoreKeys;
import io.skep.adapter.config.keys.ZoneKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.keys.access.SignInKeys;
import io.skep.domain.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class CatalogueTest {
  private static final String ONE_PARTITION = "0.partitionId=1,0.nodes.0.nodeId=0";

  /// For each kind of value, one that is no key's default.
  private static final Map<String, String> SAMPLES =
      Map.ofEntries(
          entry("text", "sample"),
          entry("path", "sample"),
          entry("port", "4711"),
          entry("number", "2"),
          entry("size", "48MB"),
          entry("disk size", "1536MB"),
          entry("ratio", "0.25"),
          entry("duration", "17h"),
          entry("boolean", "false"),
          entry("choice", "fixed"),
          entry("list of addresses", "sample:4711"),
          entry("list of names", "sample"),
          entry("list of commands", "1:4711:2:9f3c01ab"),
          entry("list of guards", "masks"),
          entry("list of hosts", "https://a.example.com,http://b:8000"),
          entry("list of categories", "ADMIN"),
          entry("list of entity types", "VARIABLE,JOB"),
          entry("list of texts", "sample"),
          entry("list of tenant limits", "blue=5"),
          entry("list of URLs", "https://a.example.com,http://b:8000/models"),
          entry("URL", "https://sample:4711"),
          entry("path prefix", "/sample"),
          entry("schedule", "0 0 3 * * *"),
          entry("parameters", "audience=sample"),
          entry("tree", ONE_PARTITION));

  private static final List<KeyOfRole> KEYS = keys();

  @TempDir Path directory;

  record KeyOfRole(Role role, Key<?> key) {
    @Override
    public String toString() {
      return role + " " + key.name();
    }
  }

  static List<KeyOfRole> keys() {
    var keys = new ArrayList<KeyOfRole>();
    for (Role role : Role.values()) {
      for (Key<?> key : Catalogue.of(role).keys())
        // Their values are keys themselves: ExporterTreeTest, ListenerKeysTest.
        // Zones need several keys together: ZoneKeysTest.
        if (!List.of(RecordKeys.EXPORTERS, ListenerKeys.USER_TASK, ZoneKeys.ZONE, ZoneKeys.ZONES)
            .contains(key)) keys.add(new KeyOfRole(role, key));
    }
    return keys;
  }

  @ParameterizedTest
  @MethodSource("keys")
  @Tag("slow")
  void shouldReadTheKeyFromEnvironmentFileAndCommandLine(KeyOfRole one) {
    // given
    Key<?> key = one.key();
    String sample = sample(key);
    Object expected = key.type().parser().apply(sample);

    // when
    var variable = given(one).variable(key.environmentName(), sample).load(one.role());
    var file =
        given(one).yaml("x.yaml", key.name() + ": " + sample).configFile("x.yaml").load(one.role());
    var argument = given(one).argument(key.name() + "=" + sample).load(one.role());

    // then
    assertEquals(expected, variable.of(key));
    assertEquals(expected, file.of(key));
    assertEquals(expected, argument.of(key));
    assertEquals("x.yaml:1", file.source(key));
  }

  @Test
  void shouldKeepTenantsApartIfCamundasVariableSaysSo() {
    var given = new Given(directory);
    given.variable("CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED", "true");
    assertTrue(given.broker().of(GatewayKeys.EMBEDDED.multiTenancy));
  }

  @ParameterizedTest
  @MethodSource("keys")
  @Tag("slow")
  void shouldReadTheKeyUnderEachOfItsOtherNames(KeyOfRole one) {
    for (Key.Alias alias : one.key().otherNames()) {
      // given
      String sample = sample(one.key());

      // when
      var configuration =
          given(one).variable(Key.environmentName(alias.name()), sample).load(one.role());

      // then
      assertEquals(one.key().type().parser().apply(sample), configuration.of(one.key()));
      assertEquals(alias.hint().isEmpty(), configuration.warnings().isEmpty());
    }
  }

  private static String sample(Key<?> key) {
    if (key.equals(HistoryKeys.POSTGRES_URL)) return "jdbc:postgresql://sample/history";
    if (key.equals(MemberKeys.AUTHENTICATION)) return "optional";
    if (key.equals(RestoreKeys.MODE)) return "WAIT";
    if (key.equals(AuthenticationKeys.METHOD)) return "basic";
    if (key.name().endsWith(".client-authentication-method")) return "private_key_jwt";
    if (key.name().endsWith(".id-token-algorithm")) return "ES256";
    if (key.name().equals("skep.personalData.overwrite")) return "REJECT";
    if (key.name().equals("skep.tracing.protocol")) return "grpc";
    if (key.name().equals("skep.tracing.link")) return "https://sample/{traceId}";
    if (key.name().endsWith(".proxy.scheme")) return "https";
    if (key.name().endsWith(".disabledTypes")) return "io.camunda:webhook:1";
    if (key.name().matches("skep\\.connectors\\.(\\w+\\.url|publicUrl)")) return SAMPLES.get("URL");
    return key.equals(BackupKeys.STORE) ? "FILESYSTEM" : SAMPLES.get(key.type().kind());
  }

  /// Other keys that have to fit.
  private Given given(KeyOfRole one) {
    var given = new Given(directory);
    boolean counts = one.key().type().kind().equals("number");
    if (counts && !one.key().equals(BrokerKeys.CLUSTER_SIZE) && one.role() == Role.BROKER) {
      given.property("zeebe.broker.cluster.clusterSize", "3");
    }
    if (one.key().equals(NetworkKeys.MAX_MESSAGE_SIZE)) {
      given.property("zeebe.broker.data.logSegmentSize", "64MB");
    }
    if (one.key().equals(BackupKeys.STORE)) given.property(BackupKeys.DIRECTORY.name(), "sample");
    boolean isOfRestore = RestoreKeys.ALL.contains(one.key());
    if (isOfRestore && !one.key().equals(RestoreKeys.MODE))
      given.property(RestoreKeys.MODE.name(), "RESTORE");
    if (one.key().equals(BackupKeys.SCHEDULE) || isOfRestore) {
      given.property(BackupKeys.STORE.name(), "FILESYSTEM");
      given.property(BackupKeys.DIRECTORY.name(), "sample");
    }
    if (AuthenticationKeys.ALL.contains(one.key()) || SignInKeys.ALL.contains(one.key())) {
      given.property(AccessKeys.USERS.name(), "sample");
    }
    if (one.key().equals(PartitioningKeys.SCHEME)) {
      given.property(PartitioningKeys.FIXED.name(), ONE_PARTITION);
    }
    return given;
  }

  @ParameterizedTest
  @MethodSource("keys")
  void shouldAcceptItsOwnDefaultAndShowItTheSame(KeyOfRole one) {
    // given
    Key<?> key = one.key();

    // then
    if (key.defaultText() == null) {
      assertFalse(key.fallback().isEmpty());
    } else {
      assertEquals(key.defaultText(), shown(key));
    }
    assertFalse(key.description().isEmpty() || key.description().endsWith("."));
  }

  private static <T> String shown(Key<T> key) {
    return key.type().show().apply(key.type().parser().apply(key.defaultText()));
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void shouldGiveEachNameToOneKeyOnly(Role role) {
    // given
    Catalogue catalogue = Catalogue.of(role);
    var paths = new HashSet<String>();

    // then
    for (Key<?> key : catalogue.keys()) {
      assertTrue(paths.add(Paths.ofName(key.name())), key.name());
      for (Key.Alias alias : key.otherNames()) {
        assertTrue(paths.add(Paths.ofName(alias.name())), alias.name());
      }
      assertNull(exact(catalogue, key.name()), key.name() + " is supported after all");
    }
  }

  private static KnownKey exact(Catalogue catalogue, String name) {
    return catalogue.known().stream()
        .filter(known -> known.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  private static KeyOfRole anyKey(SplittableRandom random) {
    return KEYS.get(random.nextInt(KEYS.size()));
  }

  @Test
  @Tag("slow")
  void shouldReadTheKeyInAnySpelling() {
    Seeds.of(
        500,
        random -> {
          // given
          KeyOfRole one = anyKey(random);
          String spelling = spell(one.key().name(), random);

          // when
          Key<?> found = Catalogue.of(one.role()).key(Paths.ofName(spelling));

          // then
          assertEquals(one.key(), found, spelling);
        });
  }

  /// The name in a spelling of its own: case changed, `-` and `_` put in anywhere but around dots.
  private static String spell(String name, SplittableRandom random) {
    var spelling = new StringBuilder();
    for (char c : name.toCharArray()) {
      if (c != '.') {
        int choice = random.nextInt(6);
        if (choice == 0 && !spelling.isEmpty()) spelling.append('-');
        if (choice == 1 && !spelling.isEmpty()) spelling.append('_');
        c = random.nextBoolean() ? Character.toUpperCase(c) : Character.toLowerCase(c);
      }
      spelling.append(c);
    }
    return spelling.toString();
  }

  @Test
  void shouldNotTakeAnUnderscoreWithinAWordOfAVariable() {
    Seeds.of(
        500,
        random -> {
          // given
          KeyOfRole one = anyKey(random);
          String name = one.key().environmentName();
          int at = 1 + random.nextInt(name.length() - 1);
          if (name.charAt(at) == '_' || name.charAt(at - 1) == '_') return;
          String split = name.substring(0, at) + "_" + name.substring(at);

          // when
          Key<?> found = Catalogue.of(one.role()).key(Paths.ofVariable(split));

          // then
          assertNull(found, split);
        });
  }

  @Test
  @Tag("slow")
  void shouldFindTheKeyNearestToATypingMistake() {
    Seeds.of(
        300,
        random -> {
          // given
          KeyOfRole one = anyKey(random);
          String path = Paths.ofName(one.key().name());
          int at = random.nextInt(path.length());
          String mistyped = path.substring(0, at) + "q" + path.substring(at);

          // when
          String nearest = Distance.nearest(mistyped, Catalogue.of(one.role()).names());

          // then
          assertEquals(1, Distance.between(mistyped, Paths.ofName(nearest)), mistyped);
        });
  }

  @Test
  void shouldHaveASampleForEachKindOfValue() {
    Stream.of(Role.values())
        .flatMap(role -> Catalogue.of(role).keys().stream())
        .forEach(key -> assertTrue(SAMPLES.containsKey(key.type().kind()), key.type().kind()));
  }

  @Test
  void shouldHideSecrets() {
    for (String name :
        List.of("a.keyStore.password", "a.clientSecret", "a.secretKey", "a.accessKey", "a.token")) {
      assertTrue(Key.isSecret(name), name);
    }
    assertFalse(Key.isSecret("zeebe.broker.network.commandApi.port"));
  }

  @Test
  void shouldNotShowASecretInAProblem() throws Exception {
    // given
    Files.createDirectories(directory);
    var given = new Given(directory).argument("zeebe.broker.network.security.keyStore.password=x1");

    // when
    Configuration configuration = given.broker();

    // then
    assertFalse(configuration.warnings().toString().contains("x1"));
  }
}
