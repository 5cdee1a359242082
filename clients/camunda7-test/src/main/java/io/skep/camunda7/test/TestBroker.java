package io.skep.camunda7.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.SkepClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/// The broker of one Spring context. Before any bean exists, it replaces the addresses and
/// credentials of the application's cluster with its own.
final class TestBroker implements BeanFactoryPostProcessor, DisposableBean {
  private static final String USER = "test";

  private final String name = UUID.randomUUID().toString();
  private final ConfigurableEnvironment environment;
  private final Binder binder;
  private final BrokerProcess process;
  private final String tenantId;
  private final @Nullable String password;
  private final URI address;

  /// Starts the broker.
  TestBroker(ConfigurableEnvironment environment) {
    this.environment = environment;
    binder = Binder.get(environment);
    TestProperties properties = TestProperties.of(environment);
    process = BrokerProcess.shared(properties);
    String ownTenant = text("skep.client.tenant-id");
    boolean inherits = ownTenant.isEmpty() && text("skep.client.address").isEmpty();
    tenantId = inherits ? text("camunda.client.tenant-id") : ownTenant;
    // Multi-tenancy requires authentication, which clients that a test builds would not pass.
    boolean hasTenants = Objects.requireNonNullElse(properties.multiTenancy(), !tenantId.isEmpty());
    password = hasTenants ? UUID.randomUUID().toString() : null;

    var settings = new LinkedHashMap<String, String>();
    settings.put("skep.gateway.engineRest.enabled", "true");
    if (password != null) {
      settings.put("skep.access.users", writeUsers(password).toString());
      settings.put("zeebe.broker.gateway.multiTenancy.enabled", "true");
    }
    settings.putAll(properties.broker());
    var arguments = new StringBuilder(name);
    settings.forEach(
        (key, value) -> arguments.append(' ').append(URLEncoder.encode(key + "=" + value, UTF_8)));
    process.ask("start", arguments.toString());
    address = addressOf("rest");
    LoggerFactory.getLogger(TestBroker.class).info("This test uses its own Skep at {}", address);
  }

  private String text(String property) {
    return binder.bind(property, String.class).orElseGet(() -> "");
  }

  private URI addressOf(String api) {
    return URI.create("http://127.0.0.1:" + process.ask(api, name));
  }

  /// Writes a user with all tenants. The password is random, so its hash needs no iterations.
  private static Path writeUsers(String password) {
    try {
      byte[] salt = new byte[16];
      byte[] hash =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(new PBEKeySpec(password.toCharArray(), salt, 1, 256))
              .getEncoded();
      Base64.Encoder base64 = Base64.getEncoder();
      Path file = Files.createTempFile("skep-test-users", "");
      file.toFile().deleteOnExit();
      return Files.writeString(
          file,
          "%s:administer::pbkdf2-sha256$1$%s$%s\n"
              .formatted(USER, base64.encodeToString(salt), base64.encodeToString(hash)));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write the users of Skep's test broker", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected PBKDF2, which every JDK has", e);
    }
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    var overrides = new HashMap<String, Object>();
    overrides.put("skep.client.address", address.toString());
    overrides.put("skep.client.tenant-id", tenantId);
    overrides.put("skep.transactions.create-tables", "true");
    for (String unused : List.of("username", "password", "oauth.client-id", "oauth.client-secret"))
      overrides.put("skep.client." + unused, "");
    if (password != null) {
      overrides.put("skep.client.username", USER);
      overrides.put("skep.client.password", password);
    }
    for (String client : List.of("camunda.bpm.client.", "operaton.bpm.client.")) {
      if (text(client + "base-url").isEmpty()) continue;
      overrides.put(client + "base-url", address + "/engine-rest");
      if (password == null) continue;
      overrides.put(client + "basic-auth.username", USER);
      overrides.put(client + "basic-auth.password", password);
    }
    if (ClassUtils.isPresent("io.camunda.client.CamundaClient", beans.getBeanClassLoader())) {
      overrides.put("camunda.client.mode", "self-managed");
      overrides.put("camunda.client.rest-address", address.toString());
      overrides.put("camunda.client.grpc-address", addressOf("grpc").toString());
      overrides.put("camunda.client.auth.method", password == null ? "none" : "basic");
      if (password != null) {
        overrides.put("camunda.client.auth.username", USER);
        overrides.put("camunda.client.auth.password", password);
      }
    }
    environment.getPropertySources().addFirst(new MapPropertySource("skepTestBroker", overrides));
    beans.addBeanPostProcessor(new Clients());
  }

  /// Redirects also a client that the application builds itself.
  private final class Clients implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
      if (!(bean instanceof SkepClient client)) return bean;
      String user = password == null ? null : USER;
      return new SkepClient(
          new ClientSettings(
              address, user, password, null, client.tenantId(), client.requestTimeout()));
    }
  }

  URI address() {
    return address;
  }

  /// Makes [#reset] restore the deployments that exist now.
  void keepDeployments() {
    process.ask("keep-deployments", name);
  }

  void reset() {
    process.ask("reset", name);
  }

  @Override
  public void destroy() {
    if (process.handle().isAlive()) process.ask("stop", name);
  }
}
