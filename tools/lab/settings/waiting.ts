/**
 * Whether a scenario spends most of its time waiting and needs little CPU. Such scenarios wait for the timers of stock
 * clients (up to 45 s after a master is lost), for the steps of an upgrade, or for brokers to register again.
 * @param uri the path of the feature file
 */
export function mostlyWaits({ uri }: { readonly uri: string }): boolean {
  return /^features\/(client|upgrade|routing\/registration)\b/.test(uri);
}
