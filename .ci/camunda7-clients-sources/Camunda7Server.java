import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// Camunda 7's engine on H2 in memory, with its REST API. It needs a servlet container for long
/// polling, which the server of `.ci/operaton` does not have.
@EnableAutoConfiguration
public class Camunda7Server {
  public static void main(String[] arguments) {
    SpringApplication.run(Camunda7Server.class, arguments);
  }
}
