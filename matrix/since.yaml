# The first release to which a requirement or requirement family applies. Its scenarios are unsupported on older targets.
CTL-ID: 5.1.1
CTL-ACC-02: 5.3.0
CTL-ACC-03: 5.3.0
CTL-BRK-05: 5.1.0
CTL-BRK-06: 5.1.0
CTL-BRK-12: 5.1.1
CTL-CFG-11: 5.2.0
CTL-CFG-12: 5.2.0
CTL-CFG-13: 5.2.0
CTL-CFG-14: 5.2.0
CTL-CFG-15: 5.2.0
CTL-CFG-16: 5.2.0
CTL-CFG-17: 5.2.0
CTL-CMP-20: 5.1.1
CTL-RIP-04: 5.1.0
