signs:
  - failure: [{ check: [recovery], id: [exit] }]
    log: ['NumberFormatException[^]{0,900}CheckpointFile\.read']
    ofDamaged: true
