title: A replica that loses power just after its timer log has begun a new file skips the timer messages of that file.
affected: 5.5.1
shows:
  # At the start of a file, recovery takes the padding of the previous one for an entry.
  - in: search
    failure: [{ check: [timer-delivered, pop-delivered] }]
    logs: ['The power loss reverts \S+/timerlog/[^]*main - Fail to read msg from commitLog offsetPy:0 ']
    checksBack: 4
