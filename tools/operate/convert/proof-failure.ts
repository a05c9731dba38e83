/** Verification found that the new store differs from the old one, so it must not be used. */
export class ProofFailure extends Error {
  override name = 'ProofFailure';
}
