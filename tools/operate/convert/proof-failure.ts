/** Verification found that the new store differs from the old one, so it must not be used. */
export class VerificationFailure extends Error {
  override name = 'VerificationFailure';
}
