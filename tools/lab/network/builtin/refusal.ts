/** An error response of the API, with the same text as Toxiproxy's. */
export class LinkApiError extends Error {
  override name = 'LinkApiError';
  readonly status: number;

  constructor(status: number, text: string) {
    super(text);
    this.status = status;
  }
}

export const apiErrors = {
  body: (why: string) => new LinkApiError(400, `bad request body: ${why}`),
  missing: (field: string) => new LinkApiError(400, `missing required field: ${field}`),
  stream: () => new LinkApiError(400, 'stream was invalid, can be either upstream or downstream'),
  toxicType: () => new LinkApiError(400, 'invalid toxic type'),
  noProxy: () => new LinkApiError(404, 'proxy not found'),
  noToxic: () => new LinkApiError(404, 'toxic not found'),
  proxyExists: () => new LinkApiError(409, 'proxy already exists'),
  toxicExists: () => new LinkApiError(409, 'toxic already exists'),
};
