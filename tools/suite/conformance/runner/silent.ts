import { Writable } from 'node:stream';

/** A stream that discards Cucumber's own output. Switchlab prints the same information from Cucumber's messages. */
export function nullStream(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}
