// Random tests are the same on every run. The nightly run varies them with TEST_SEED.

// The tests' generators multiply modulo this prime, so their state must be above 0 and below it.
const MODULUS = 2_147_483_647;

/** A test's own seed, from 1 up, offset by the integer in `TEST_SEED`. */
export function testSeed(fixed: number): number {
  const offset = Number(process.env['TEST_SEED'] ?? 0);
  if (!Number.isSafeInteger(offset)) throw new Error('TEST_SEED must be an integer');

  return 1 + (Math.abs(fixed - 1 + offset) % (MODULUS - 1));
}
