export class VerificationFailure extends Error {
  override name = 'VerificationFailure';
}
