package io.skep.adapter.bpmn.feel.syntax;

/// A text that limits how often its characters are read. What searches in it ends at the same place
/// everywhere.
public final class CountedText implements CharSequence {
  private final String text;
  private long looks;

  public CountedText(String text, long looks) {
    this.text = text;
    this.looks = looks;
  }

  /// The search went back and forth too often.
  public static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private ExhaustedException() {
      super(null, null, false, false);
    }
  }

  public long looksLeft() {
    return looks;
  }

  @Override
  public char charAt(int index) {
    if (--looks < 0) throw new ExhaustedException();
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
