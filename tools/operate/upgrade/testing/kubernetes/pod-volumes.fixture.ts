import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ControlPlane } from './control-plane.fixture.ts';
import { type ConfigMap, type KubernetesObject, namespaceOf, type Pod, type Volume } from './objects.fixture.ts';

/** The folders that hold the ConfigMaps and the volume claims of all pods. */
export class PodVolumes {
  readonly #root: string;
  /** The uid of the claim whose data each folder holds. */
  readonly #claims = new Map<string, string>();
  #refreshed: Promise<void> = Promise.resolve();

  constructor(root: string) {
    this.#root = root;
  }

  folderOf(pod: Pod, { name, configMap, persistentVolumeClaim: claim }: Volume): string {
    if (configMap !== undefined) return this.#folder('maps', namespaceOf(pod), configMap.name);
    if (claim !== undefined) return this.#folder('claims', namespaceOf(pod), claim.claimName);
    throw new Error(`The test's kubelet mounts only ConfigMaps and claims, and the volume ${name} is neither.`);
  }

  write(map: ConfigMap): void {
    const folder = this.#folder('maps', namespaceOf(map), map.metadata.name);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(map.data ?? {})) writeFileSync(path.join(folder, name), text);
  }

  /** Writes the current ConfigMaps, and deletes the data of every claim that Kubernetes deletes. */
  async refresh(plane: ControlPlane): Promise<void> {
    // Serialize the refreshes, so that an older response never overwrites a newer one.
    this.#refreshed = this.#refreshed.then(() => this.#refresh(plane));
    await this.#refreshed;
  }

  async #refresh(plane: ControlPlane): Promise<void> {
    const maps = await plane.list<ConfigMap>('/api/v1/configmaps');
    const claims = (await plane.list<KubernetesObject>('/api/v1/persistentvolumeclaims')).filter(isKept);
    for (const map of maps) this.write(map);
    const current = new Map(
      claims.map((claim) => [this.#folder('claims', namespaceOf(claim), claim.metadata.name), claim.metadata.uid!]),
    );
    for (const [folder, uid] of this.#claims)
      if (current.get(folder) !== uid) rmSync(folder, { recursive: true, force: true });
    this.#claims.clear();
    for (const [folder, uid] of current) this.#claims.set(folder, uid);
  }

  #folder(kind: 'maps' | 'claims', namespace: string, name: string): string {
    return path.join(this.#root, kind, namespace, name);
  }
}

/** The StatefulSet controller deletes a claim by making it a dependent of the pod that it is about to delete. */
function isKept({ metadata }: KubernetesObject): boolean {
  return metadata.deletionTimestamp === undefined && !metadata.ownerReferences?.some(({ kind }) => kind === 'Pod');
}
