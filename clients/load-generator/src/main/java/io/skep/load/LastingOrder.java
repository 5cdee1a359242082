package io.skep.load;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The variables of an order of the scenario `lasting`. They are random, with the order's ID as the
/// seed, so a server gains nothing from storing equal values once.
///
/// @param team the candidate group of the user task, one of 200
/// @param amount 0.01 to 10,000
/// @param customer a JSON object
/// @param items a JSON array
public record LastingOrder(long id, String team, double amount, String customer, String items) {
  /// The default size of all variables of an order as JSON, in bytes.
  public static final int USUAL_BYTES = 4096;

  private static final int TEAMS = 200;
  private static final int WORDS_PER_ITEM = 14;
  private static final List<String> WORDS = vocabulary(20_000);

  /// Generates an order. The same arguments give the same order.
  ///
  /// @param id 0 or more
  /// @param bytes the order gets as many items, of about 170 bytes each, as keep [#json] within
  ///   this size; without items it has about 150 bytes
  public static LastingOrder of(long id, int bytes) {
    var random = new SplittableRandom(id);
    double amount = random.nextInt(1, 1_000_001) / 100.0;
    var customer = new StringBuilder("{\"name\":\"");
    appendWords(customer, 2, random);
    customer.append("\",\"email\":\"").append(hex(random)).append("@example.org\"}");
    int room =
        bytes - new LastingOrder(id, teamOf(id), amount, customer.toString(), "").json().length();
    return new LastingOrder(id, teamOf(id), amount, customer.toString(), items(room, random));
  }

  static String teamOf(long id) {
    return "team-" + id % TEAMS;
  }

  /// All variables as one JSON object, in which `orderId` is a string.
  public String json() {
    return "{\"orderId\":\"%s\",\"team\":\"%s\",\"amount\":%s,\"customer\":%s,\"items\":%s}"
        .formatted(id, team, amount, customer, items);
  }

  private static String items(int bytes, SplittableRandom random) {
    var items = new StringBuilder("[");
    while (true) {
      int length = items.length();
      items.append(length == 1 ? "" : ",").append("{\"sku\":\"").append(hex(random));
      appendWords(items.append("\",\"text\":\""), WORDS_PER_ITEM, random);
      items.append("\",\"count\":").append(random.nextInt(1, 10));
      items.append(",\"price\":").append(random.nextInt(100, 100_000) / 100.0).append('}');
      if (items.length() >= bytes) return items.substring(0, length) + "]";
    }
  }

  private static String hex(SplittableRandom random) {
    return Long.toHexString(random.nextLong(1L << 48));
  }

  private static void appendWords(StringBuilder text, int count, SplittableRandom random) {
    for (int i = 0; i < count; i++)
      text.append(i == 0 ? "" : " ").append(WORDS.get(random.nextInt(WORDS.size())));
  }

  private static List<String> vocabulary(int size) {
    var random = new SplittableRandom(1);
    return Stream.generate(() -> random.ints(random.nextInt(4, 11), 'a', 'z' + 1).toArray())
        .map(letters -> new String(letters, 0, letters.length))
        .limit(size)
        .toList();
  }
}
