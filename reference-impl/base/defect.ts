/**
 * The planted defects. Each one breaks a documented guarantee, to prove that the scenarios detect the violation. A
 * process enables at most one, and only through `--lab-defect`.
 */
export const labDefects = {
  OLD_BROKER_SWITCHES: 'An old slave makes itself master when its master is gone.',
  REGISTERS_WITHOUT_CONTROLLER: 'A mode-on broker registers with the NameServer although no controller gave it a role.',
  DROPS_TAIL_AT_SWITCH: 'A new master cuts the last records of its log before it serves.',
  FORGETS_TAIL_AT_RESTART: 'A slave that starts again has zeros where its last messages were, and reports its old end.',
} as const;

export type LabDefect = keyof typeof labDefects;
