import { Writable } from 'node:stream';

/** A stream that discards Cucumber's own output. Switchlab prints the same information from Cucumber's messages. */
export function silent(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}
