/**
 * Whether a scenario spends most of its time waiting and needs little CPU. Such scenarios wait for the timers of stock
 * clients (up to 45 s after a master is lost), for the steps of an upgrade, for brokers to register again, or for a
 * period to pass.
 * @param uri the path of the feature file
 */
export function isMostlyWaitingScenario({ uri }: { readonly uri: string }): boolean {
  return /(^|\/)features\/(client|upgrade|routing\/registration|replication\/periods)\b/.test(uri);
}
