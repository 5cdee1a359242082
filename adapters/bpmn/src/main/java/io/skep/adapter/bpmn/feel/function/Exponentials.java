package io.skep.adapter.bpmn.feel.function;

import java.math.BigDecimal;
import java.math.MathContext;

/// `exp` and `log`, rounded to the nearest 64-bit float: the same on every machine, which [Math]
/// does not promise. [StrictMath] does, but is wrong in the last digit now and then, as for `e`.
public final class Exponentials {
  private static final MathContext DIGITS = new MathContext(60);

  /// So many terms of the series are exact to more than 40 digits below 1/256.
  private static final int TERMS = 16;

  private Exponentials() {}

  public static double exp(double x) {
    double near = StrictMath.exp(x);
    return canBeExact(near) ? exactExp(x).doubleValue() : near;
  }

  public static double log(double x) {
    double near = StrictMath.log(x);
    if (!canBeExact(near)) return near;
    var exact = new BigDecimal(x);
    var reached = exactExp(near);
    // One step of Halley's method has three times the digits.
    var step =
        exact
            .subtract(reached, DIGITS)
            .multiply(BigDecimal.TWO)
            .divide(exact.add(reached, DIGITS), DIGITS);
    return new BigDecimal(near).add(step, DIGITS).doubleValue();
  }

  private static boolean canBeExact(double result) {
    return result != 0 && Double.isFinite(result);
  }

  /// The series for x / 2^n, squared n times.
  private static BigDecimal exactExp(double x) {
    int halvings = Math.max(0, Math.getExponent(x) + 9);
    var small = new BigDecimal(Math.scalb(x, -halvings), DIGITS);
    var sum = BigDecimal.ONE;
    for (int term = TERMS; term > 0; term--)
      sum =
          sum.multiply(small).divide(BigDecimal.valueOf(term), DIGITS).add(BigDecimal.ONE, DIGITS);
    for (int i = 0; i < halvings; i++) sum = sum.multiply(sum, DIGITS);
    return sum;
  }
}
