harm: A slave decodes a replication header of which only a part has arrived. On a real network it loses its connection again and again, and leaves the SyncStateSet.
changes:
  - file: reference-impl/ha/frame-reader.ts
    from: |-
      this.#held += end - at;
          if (this.#held < this.#wanted) return end;
    to: |-
      this.#held += end - at;
          if (this.#held < Math.min(this.#wanted, 20)) return end;
noticedBy:
  - sliced-traffic
says: SyncStateSet
