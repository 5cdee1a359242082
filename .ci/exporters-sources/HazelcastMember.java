import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastJsonValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A Hazelcast member that only this machine can reach, without discovery or outgoing calls. Writes
/// the items of its ring buffer to a file, one per line.
@SuppressWarnings("DefaultPackage") // A single file outside the modules.
class HazelcastMember {
  public static void main(String[] arguments) throws Exception {
    var config = new Config();
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.setProperty("hazelcast.logging.type", "none");
    config.getNetworkConfig().setPort(Integer.parseInt(arguments[0])).setPortAutoIncrement(false);
    config.getNetworkConfig().setPublicAddress("127.0.0.1");
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
    config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
    config.getRingbufferConfig("zeebe").setCapacity(500_000);
    var items = Hazelcast.newHazelcastInstance(config).getRingbuffer("zeebe");
    System.out.println("ready");
    try (var out = Files.newOutputStream(Path.of(arguments[1]))) {
      for (long next = 0; ; next++) {
        String line =
            switch (items.readOne(next)) {
              case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
              case HazelcastJsonValue json -> json.toString();
              case Object other -> other.toString();
            };
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
