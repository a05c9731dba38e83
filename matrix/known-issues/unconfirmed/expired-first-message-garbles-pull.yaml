title: Just after a log's first file has expired, a pull of its first message returns other bytes, which hide the rest of the response.
affected: 5.5.1
shows:
  - in: search
    failure: [{ check: [contents, no-acknowledged-loss] }]
    logs: ['PullMessageThread_\d+ - Offset not matched\. Request offset: 0,']
    checksBack: 1
