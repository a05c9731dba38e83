// The allow list of imports. A component may import from itself and from the components listed for it in
// `allowedImports`. A component without an entry may import no others.

const within = (parent: string) => (names: string) => names.split(' ').map((name) => `${parent}/${name}`);
const server = within('reference-impl');
const model = within('tools/model');
const lab = within('tools/lab');
const suite = within('tools/suite');
const operate = within('tools/operate');

const base = ['tools/base', ...server('base')];
/**
 * The parts of the server that the lab and the operator's commands may use: its wire formats and clients, never its
 * roles.
 */
const clients = server('config remoting message client');
const belowCluster = lab('judge run settings machine bundles network targets access faults host');
const belowTrial = [...base, ...clients, ...model('cluster known-issues'), ...belowCluster, ...lab('cluster traffic')];
const wholeLab = [
  ...belowTrial,
  ...lab('user-cluster local-cluster trial assertions audit runner actions upgrade stock-clients'),
];

export const allowedImports: Readonly<Record<string, readonly string[]>> = {
  'reference-impl/base': [],
  'reference-impl/specification': [],
  'reference-impl/config': server('base'),
  'reference-impl/remoting': server('base'),
  'reference-impl/message': server('base'),
  'reference-impl/filter': server('base message'),
  'reference-impl/metrics': server('base'),
  'reference-impl/raft': server('base'),
  'reference-impl/tls': server('base config remoting'),
  'reference-impl/access': server('base config remoting'),
  'reference-impl/dledger': server('base remoting raft'),
  'reference-impl/store': server('base message raft dledger'),
  'reference-impl/ha': server('base message store'),
  'reference-impl/client': server('base remoting message'),
  'reference-impl/admin': server('base remoting message tls client'),
  'reference-impl/namesrv': server('base config remoting'),
  'reference-impl/controller': server('base config remoting metrics raft dledger'),
  'reference-impl/broker': server('base config remoting message filter metrics raft access dledger store ha'),
  'reference-impl/bin': server('base config remoting tls admin namesrv controller broker'),
  'reference-impl/simulation': server('base config remoting message raft dledger store ha client controller broker'),

  'tools/base': server('base config client'),

  'tools/model/cluster': [...base, ...server('remoting message client admin')],
  'tools/model/procedures': base,
  'tools/model/known-issues': [...base, ...model('procedures')],
  'tools/model/comparison': [...base, ...model('known-issues')],
  'tools/model/deployment': [...base, ...server('config tls access'), ...model('cluster')],

  'tools/lab/settings': [...base, ...server('config')],
  'tools/lab/judge': [...base, ...server('message store'), ...model('known-issues'), ...lab('settings')],
  'tools/lab/run': [...base, ...lab('judge')],
  'tools/lab/machine': [...base, ...server('remoting'), ...lab('run')],
  'tools/lab/bundles': [...base, ...model('known-issues'), ...lab('machine')],
  'tools/lab/network': [...base, ...server('remoting'), ...lab('run machine')],
  'tools/lab/targets': [...base, ...server('config'), ...model('known-issues'), ...lab('settings machine bundles')],
  'tools/lab/access': [...base, ...server('remoting tls'), ...model('deployment'), ...lab('settings targets')],
  'tools/lab/user-cluster': [...base, ...model('deployment'), ...lab('settings')],
  'tools/lab/faults': [...base, ...lab('settings machine network targets')],
  'tools/lab/host': [...base, ...lab('judge settings machine network targets faults')],
  'tools/lab/cluster': [...base, ...clients, ...model('cluster'), ...belowCluster],
  'tools/lab/local-cluster': [...base, ...clients, ...model('cluster'), ...belowCluster, ...lab('cluster')],
  'tools/lab/traffic': [...base, ...clients, ...model('known-issues'), ...lab('judge machine')],
  'tools/lab/trial': belowTrial,
  'tools/lab/assertions': [...belowTrial, ...lab('trial')],
  'tools/lab/audit': [...belowTrial, ...server('store'), ...lab('trial assertions')],
  'tools/lab/runner': [...belowTrial, ...lab('trial audit')],
  'tools/lab/actions': [...belowTrial, ...server('store'), ...lab('trial assertions')],
  'tools/lab/upgrade': [...belowTrial, ...server('admin'), ...lab('trial assertions audit runner')],
  'tools/lab/stock-clients': [...belowTrial, ...server('filter store'), ...lab('trial assertions audit')],

  'tools/api': belowTrial,

  // The suite runs the doctor on a user's files.
  'tools/operate/doctor': [
    ...base,
    ...server('config access'),
    ...model('cluster deployment known-issues procedures comparison'),
    ...lab('access'),
  ],
  // The report page of a failure highlights the log lines that `explain` recognizes.
  'tools/operate/explain': [
    ...base,
    ...server('config'),
    ...model('cluster deployment known-issues procedures'),
    ...operate('doctor'),
  ],

  'tools/suite/report': [...wholeLab, ...operate('explain')],
  'tools/suite/bench': wholeLab,
  'tools/suite/matrix': [...wholeLab, ...suite('report')],
  'tools/suite/published': [...wholeLab, ...suite('report')],
  'tools/suite/user-cluster': [...wholeLab, ...model('deployment'), ...operate('doctor')],
  'tools/suite/conformance': [...wholeLab, ...suite('report matrix published user-cluster')],
  'tools/suite/failures': [...wholeLab, ...suite('report conformance user-cluster')],
  'tools/suite/planted': [...wholeLab, ...suite('report matrix conformance')],
  'tools/suite/track-record': [...wholeLab, ...suite('report conformance published')],
  'tools/suite/bisect': [...wholeLab, ...suite('report matrix conformance')],
  'tools/suite/campaign': [...wholeLab, ...model('deployment'), ...suite('report matrix conformance published')],

  'tools/operate/convert': [...base, ...server('config message raft dledger store ha'), ...lab('machine')],
  'tools/operate/watch': [...base, ...clients, ...model('cluster deployment'), ...lab('machine')],
  // A rehearsal measures failures with the run of `--cluster`, and identifies its inputs as the matrix's cache does.
  'tools/operate/upgrade': [
    ...wholeLab,
    ...suite('failures matrix'),
    ...server('access'),
    ...model('deployment procedures comparison'),
    ...operate('doctor'),
  ],

  'tools/cli': [
    ...wholeLab,
    ...model('deployment comparison'),
    ...suite('report bench matrix planted published track-record conformance failures bisect campaign'),
    ...operate('convert doctor explain watch upgrade'),
  ],
  'tools/dev/ci': [...base, ...lab('machine'), ...suite('report')],
  'tools/dev/comparison': [
    ...base,
    ...model('known-issues comparison'),
    ...lab('machine targets host'),
    ...suite('conformance'),
  ],
  'tools/dev/gate': [...base, ...lab('machine targets host'), ...suite('campaign')],
  'tools/dev/golden-logs': [...base, ...lab('judge run targets'), ...suite('report conformance')],
  'tools/dev/verbs': [...base, ...server('admin'), ...lab('upgrade')],
  'tools/dev/keys': [...base, ...server('config'), ...lab('machine targets'), ...operate('doctor')],
  'tools/dev/lint': [],
  'tools/dev/outputs': [...base, ...lab('machine'), ...suite('report conformance matrix')],
  'tools/dev/package': [...base, ...lab('machine bundles targets')],
  'tools/dev/patches': [...base, ...model('known-issues')],
  'tools/dev/publish': [
    ...wholeLab,
    ...model('deployment procedures comparison'),
    ...suite('report published matrix conformance campaign planted'),
    ...operate('doctor'),
    'tools/cli',
  ],
  'tools/dev/schemas': [...base, ...lab('settings targets upgrade'), ...suite('conformance')],

  'cucumber.mjs': [...lab('settings targets'), ...suite('report')],
  steps: [...wholeLab.filter((component) => !clients.includes(component)), ...suite('report user-cluster')],
};

/**
 * The only functions and constants that the judge may import from outside its folder, besides types. All are pure,
 * because the judge does no I/O and reads no clock.
 */
export const judgeAllowedImports: ReadonlySet<string> = new Set(
  `assert countWithNoun defaultSettingsOfRole escapeRegExp failureParts findProperty formatHost HALF_TOPIC isSettingTrue
  javaHashCode lossTraitNames matchesFailurePart matchesViolation parseDelayLevels parseOffsetMsgId PropertyName
  propertyPattern releaseMayHaveIssue roleFromProcessName scheduleTopic secondsText selectsScenario symptomsIn
  tableDefaults toPrintableLine valid WHEEL_TOPIC`.split(/\s+/),
);

/** Matches a component's path within the folders whose subfolders are separate components. */
const parents = /^(reference-impl|tools(\/(model|lab|suite|operate|dev))?)\/[^/]+/;

/** Returns the component that a file belongs to, given the file's path from the project root. */
export function componentOf(file: string): string {
  return parents.exec(file)?.[0] ?? file.split('/')[0]!;
}
