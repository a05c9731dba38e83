import type { Settings } from '../../base/input/settings-file.ts';
import type { Role } from './role.ts';

/** What a step declares about its scenario. Traits are read before the run, to plan endings and to compute the scenario's hash. */
export interface StepTraits {
  /** The parts of the topology that the step starts: names in `configs/topologies`, or the path of a file. */
  readonly topology?: readonly string[];
  /** The absolute path of the configuration files of the cluster that the step starts. */
  readonly clusterFiles?: string;
  readonly plan?: string;
  readonly settings?: Settings;
  /** The role into whose files the step writes `settings`. */
  readonly role?: Role;
  readonly hasTraffic?: boolean;
  readonly faults?: readonly FaultTrait[];
}

export interface FaultTrait {
  readonly on: 'master' | 'slave' | 'controller' | 'namesrv' | 'area' | 'network';
  readonly what: string;
}

export const lateSettingsText =
  'The servers have started, so these settings would have no effect. Move the step before the start, or check a value with "every broker has key=value".';
