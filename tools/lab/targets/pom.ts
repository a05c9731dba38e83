const rocketmq = 'org.apache.rocketmq';

export interface Dependency {
  /** The Maven group id. Default: `org.apache.rocketmq`. */
  readonly group?: string;
  readonly artifact: string;
  readonly version: string;
  /** Fetch only the artifact's POM, without dependencies. */
  readonly alone?: boolean;
  /** RocketMQ artifacts to exclude from its dependencies. */
  readonly without?: readonly string[];
}

/** Returns a POM with these dependencies. `dependency:copy-dependencies` copies them into `outputDirectory`. */
export function pomText(name: string, dependencies: readonly Dependency[], outputDirectory: string | null): string {
  const properties =
    outputDirectory === null ? '' : `<outputDirectory>${escapeXmlText(outputDirectory)}</outputDirectory>`;
  return project(
    name,
    `<properties>${properties}</properties>
<dependencies>
${dependencies.map(dependencyText).join('\n')}
</dependencies>`,
  );
}

export function parentPomText(name: string, modules: readonly string[]): string {
  return project(name, `<modules>${modules.map((module) => `<module>${module}</module>`).join('')}</modules>`);
}

function project(name: string, content: string): string {
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
<modelVersion>4.0.0</modelVersion><groupId>switchlab</groupId><artifactId>${name}</artifactId>
<version>1</version><packaging>pom</packaging>
${content}
</project>
`;
}

function dependencyText({ group = rocketmq, artifact, version, alone, without = [] }: Dependency): string {
  const excluded = alone ? [exclusion('*', '*')] : without.map((other) => exclusion(rocketmq, other));
  const exclusions = excluded.length === 0 ? '' : `<exclusions>${excluded.join('')}</exclusions>`;
  const coordinates = `<groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>`;
  return `<dependency>${coordinates}${alone ? '<type>pom</type>' : ''}${exclusions}</dependency>`;
}

function exclusion(group: string, artifact: string): string {
  return `<exclusion><groupId>${group}</groupId><artifactId>${artifact}</artifactId></exclusion>`;
}

function escapeXmlText(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
