import { missingTools } from './tools-present.ts';

const jdk = 'a JDK, 11 or later (Debian: default-jdk-headless)';
const controlPlane = 'a Kubernetes control plane (conda-forge: etcd, kubernetes-server, kubernetes-client)';

const packages = {
  java: jdk,
  javac: jdk,
  jar: jdk,
  mvn: 'Maven (Debian: maven)',
  go: 'Go (Debian: golang-go)',
  python3: 'Python with pip (Debian: python3-pip)',
  curl: 'curl (Debian: curl)',
  ip: 'ip (Debian: iproute2)',
  unshare: 'unshare (Debian: util-linux)',
  patch: 'patch (Debian: patch)',
  'systemd-analyze': 'systemd-analyze (Debian: systemd)',
  etcd: controlPlane,
  'kube-apiserver': controlPlane,
  'kube-controller-manager': controlPlane,
  kubectl: controlPlane,
  tar: 'tar (Debian: tar)',
  zip: 'zip (Debian: zip)',
} as const;
export type ExternalTool = keyof typeof packages;
export const allExternalTools = Object.keys(packages) as ExternalTool[];

/**
 * Returns advice on installing those of the programs that are missing, as the reason for skipping a test. Returns null
 * if all of them are on the PATH.
 */
export async function missingToolsAdvice(tools: readonly ExternalTool[]): Promise<string | null> {
  const missing = (await missingTools(...tools)) as ExternalTool[];
  return missing.length === 0 ? null : `install ${[...new Set(missing.map((tool) => packages[tool]))].join(' and ')}`;
}
