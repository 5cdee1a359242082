package io.skep.adapter.raft.membership;

import io.skep.domain.cluster.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file with the places where the other brokers were last seen.
///
/// A broker that comes back finds them by it though its contact points are down, or are only
/// itself. Nothing depends on it: who has moved meanwhile is found by gossip, and the file may be
/// deleted.
///
/// A broker that has both another address and other contact points than when it wrote the file
/// ignores it. It may run from a copy of the directory, and must not join the original cluster.
public final class AddressBook {
  private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);

  /// These lines have no equals sign.
  private static final String SELF = "self ";

  private static final String CONTACTS = "contacts ";

  private final Path file;
  private final String selfLine;
  private final String contactsLine;
  private final boolean hasContactPoints;

  /// @param self this broker's advertised address
  /// @param contactPoints those that are configured
  public AddressBook(Path directory, Address self, List<Address> contactPoints) {
    file = directory.resolve("addresses.txt");
    selfLine = SELF + self;
    contactsLine =
        CONTACTS
            + String.join(",", contactPoints.stream().map(Address::toString).sorted().toList());
    hasContactPoints = !contactPoints.isEmpty();
  }

  /// Addresses of internal APIs by node id.
  public Map<Integer, Address> read() {
    var addresses = new TreeMap<Integer, Address>();
    if (!Files.exists(file)) return addresses;
    try {
      List<String> lines = Files.readAllLines(file);
      if (isFromElsewhere(lines)) {
        LOG.info(
            "This broker's address and contact points have changed, so it ignores the addresses in '{}'",
            file);
        return addresses;
      }
      for (String line : lines) {
        int equals = line.indexOf('=');
        if (equals > 0) {
          addresses.put(
              Integer.valueOf(line.substring(0, equals)),
              Address.parse(line.substring(equals + 1)));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Could not read the broker addresses in '{}': {}. Continuing without them", file, e);
    }
    return addresses;
  }

  private boolean isFromElsewhere(List<String> lines) {
    return hasContactPoints
        && lines.stream().anyMatch(line -> line.startsWith(SELF))
        && !lines.contains(selfLine)
        && !lines.contains(contactsLine);
  }

  public void write(Map<Integer, Address> addresses) {
    List<String> lines = new ArrayList<>(List.of(selfLine, contactsLine));
    new TreeMap<>(addresses).forEach((nodeId, address) -> lines.add(nodeId + "=" + address));
    try {
      // Not forced to the disk: it is of use, but not needed.
      Path next = Files.write(file.resolveSibling(file.getFileName() + ".next"), lines);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("Could not write the addresses of brokers to '{}': {}", file, e.toString());
    }
  }
}
