harm: Timer messages that a broker acknowledged in the last second before it was killed are never delivered.
changes:
  - file: reference-impl/broker/timer/files/timer-files.ts
    from: |-
      this.units.walk(hasWheel ? flushedPos : 0, ({ slotMs }, pos) => {
            if (slotMs >= keptMs) this.wheel.linkUnit(slotMs, pos, hasWheel ? 0 : 1);
          });
    to: |-
      if (hasWheel) return;
          this.units.walk(0, ({ slotMs }, pos) => {
            if (slotMs >= keptMs) this.wheel.linkUnit(slotMs, pos, 1);
          });
noticedBy:
  - all-servers-restart/killed-timers
