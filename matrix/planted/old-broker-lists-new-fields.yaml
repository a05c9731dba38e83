harm: A broker of release 4 lists its topics with the fields of release 5.
changes:
  - file: reference-impl/broker/topics/handlers.ts
    from: "if (broker.release === 'old') return { ...jsonResponse(fields), extFields: {} };"
    to: ''
noticedBy: [requests-to-old-broker]
