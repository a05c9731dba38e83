harm: "When the second master of a broker group dies nobody is elected: producers cannot send to the group until a broker of it is started again."
changes:
  - file: reference-impl/controller/elections.ts
    from: |-
      if (code !== ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE && code !== ResponseCode.SYSTEM_ERROR) break;
    to: |-
      if (code !== ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE && code !== ResponseCode.SYSTEM_ERROR) return;
noticedBy:
  - three-masters-killed
proves: [CTL-PAR-10]
