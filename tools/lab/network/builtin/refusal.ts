/** An error response of the API, with the same text as Toxiproxy's. */
export class Refusal extends Error {
  override name = 'Refusal';
  readonly status: number;

  constructor(status: number, text: string) {
    super(text);
    this.status = status;
  }
}

export const apiErrors = {
  body: (why: string) => new Refusal(400, `bad request body: ${why}`),
  missing: (field: string) => new Refusal(400, `missing required field: ${field}`),
  stream: () => new Refusal(400, 'stream was invalid, can be either upstream or downstream'),
  toxicType: () => new Refusal(400, 'invalid toxic type'),
  noProxy: () => new Refusal(404, 'proxy not found'),
  noToxic: () => new Refusal(404, 'toxic not found'),
  proxyExists: () => new Refusal(409, 'proxy already exists'),
  toxicExists: () => new Refusal(409, 'toxic already exists'),
};
