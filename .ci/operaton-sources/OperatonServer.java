import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.Date;
import java.util.List;
import org.glassfish.jersey.jdkhttp.JdkHttpServerFactory;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.operaton.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.operaton.bpm.engine.impl.variable.serializer.TypedValueSerializer;
import org.operaton.bpm.engine.rest.impl.OperatonRestResources;
import org.operaton.spin.plugin.impl.JsonValueSerializer;
import org.operaton.spin.plugin.impl.SpinProcessEnginePlugin;
import org.operaton.spin.plugin.impl.XmlValueSerializer;
import org.operaton.spin.spi.DataFormat;

/// Operaton's engine on H2 in memory, with its REST API under `/engine-rest`. Its job executor is
/// off: the test says when a job runs, and by `/clock?MILLISECONDS` what time it is.
///
/// Arguments: the port, and the level of history.
final class OperatonServer {
  public static void main(String[] arguments) throws InterruptedException {
    var engine = new StandaloneInMemProcessEngineConfiguration();
    engine.setHistory(arguments[1]);
    engine.setEnforceHistoryTimeToLive(false);
    engine.setJavaSerializationFormatEnabled(true);
    engine.setMetricsEnabled(false);
    engine.setCmmnEnabled(false);
    engine.setIdGenerator(new StrongUuidGenerator());
    engine.getProcessEnginePlugins().add(new StoredTexts());
    var starting = Thread.ofPlatform().start(engine::buildProcessEngine);

    var api =
        new ResourceConfig()
            .registerClasses(OperatonRestResources.getResourceClasses())
            .registerClasses(OperatonRestResources.getConfigurationClasses())
            .property(ServerProperties.WADL_FEATURE_DISABLE, true);
    var address = URI.create("http://127.0.0.1:" + arguments[0] + "/engine-rest");
    var server = JdkHttpServerFactory.createHttpServer(address, api, false);
    server.createContext(
        "/clock",
        exchange -> {
          ClockUtil.setCurrentTime(new Date(Long.parseLong(exchange.getRequestURI().getQuery())));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    starting.join();
    server.start();
    System.out.println("ready");
  }

  /// Variables of the types Json and Xml, without the libraries that parse them: the REST API takes
  /// and gives them as texts.
  private static final class StoredTexts extends SpinProcessEnginePlugin {
    @Override
    protected List<TypedValueSerializer<?>> lookupSpinSerializers() {
      return List.of(
          new JsonValueSerializer(named("application/json")),
          new XmlValueSerializer(named("application/xml")));
    }

    @SuppressWarnings("unchecked")
    private static <T> T named(String name) {
      return (T)
          Proxy.newProxyInstance(
              DataFormat.class.getClassLoader(),
              new Class<?>[] {DataFormat.class},
              (_, method, _) ->
                  switch (method.getName()) {
                    case "getName" -> name;
                    case "getWrapperType" -> Void.class;
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
    }
  }
}
