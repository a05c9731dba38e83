import type { Settings } from '../../base/input/settings-file.ts';

/** What a step declares about its scenario. Traits are read before the run, to plan endings and to compute the scenario's hash. */
export interface StepTraits {
  /** The parts of the topology that the step starts: names in `configs/topologies`, or the path of a file. */
  readonly topology?: readonly string[];
  /** The absolute path of the configuration files of the cluster that the step starts. */
  readonly clusterFiles?: string;
  readonly plan?: string;
  readonly settings?: Settings;
  readonly hasTraffic?: boolean;
  readonly faults?: readonly FaultTrait[];
}

export interface FaultTrait {
  readonly on: 'master' | 'slave' | 'controller' | 'namesrv' | 'area' | 'network';
  readonly what: string;
}
