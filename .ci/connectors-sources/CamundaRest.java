import io.camunda.client.api.response.ActivatedJob;
import io.camunda.connector.api.secret.SecretContext;
import io.camunda.connector.api.secret.SecretProvider;
import io.camunda.connector.document.jackson.JacksonModuleDocumentDeserializer;
import io.camunda.connector.document.jackson.JacksonModuleDocumentSerializer;
import io.camunda.connector.http.rest.HttpJsonFunction;
import io.camunda.connector.jackson.ConnectorsObjectMapperSupplier;
import io.camunda.connector.runtime.core.document.DocumentFactoryImpl;
import io.camunda.connector.runtime.core.document.store.CamundaDocumentStore;
import io.camunda.connector.runtime.core.intrinsic.DefaultIntrinsicFunctionExecutor;
import io.camunda.connector.runtime.core.outbound.JobHandlerContext;
import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Runs Camunda's REST connector once for each line of the standard input, which holds the
/// variables of a job. Prints `done` or `failed` after each. The argument is the content of every
/// stored document, and secrets are the environment variables `SECRET_NAME`.
final class CamundaRest {
  private CamundaRest() {}

  static void main(String[] arguments) {
    byte[] content = arguments[0].getBytes(StandardCharsets.UTF_8);
    var documents =
        new DocumentFactoryImpl(
            stub(CamundaDocumentStore.class, (_, _, _) -> new ByteArrayInputStream(content)));
    var mapper = ConnectorsObjectMapperSupplier.getCopy();
    var functions = new DefaultIntrinsicFunctionExecutor(mapper);
    mapper.registerModules(
        new JacksonModuleDocumentDeserializer(documents, functions),
        new JacksonModuleDocumentSerializer());
    var secrets =
        new SecretProvider() {
          @Override
          public String getSecret(String name, SecretContext context) {
            return System.getenv("SECRET_" + name);
          }
        };
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      try {
        new HttpJsonFunction()
            .execute(new JobHandlerContext(job(line), secrets, _ -> {}, documents, mapper));
        IO.println("done");
      } catch (RuntimeException e) {
        e.printStackTrace();
        IO.println("failed");
      }
    }
  }

  private static ActivatedJob job(String variables) {
    return stub(
        ActivatedJob.class,
        (_, method, _) ->
            switch (method.getName()) {
              case "getVariables" -> variables;
              case "getCustomHeaders" -> Map.of();
              default -> method.getReturnType() == long.class ? 1L : "<default>";
            });
  }

  private static <T> T stub(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
