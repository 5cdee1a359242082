const given = process.env.SEED || process.env.FIRST_SEED || '1';

/** The seed of randomized tests, from 1 to 2^31 - 2. CI sets FIRST_SEED, and SEED repeats a failure. */
export const SEED = Number(BigInt.asUintN(64, BigInt(given) - 1n) % 2147483646n) + 1;
