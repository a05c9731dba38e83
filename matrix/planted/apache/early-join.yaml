harm: A slave that is far behind joins the SyncStateSet, and can be elected without the messages that it lacks.
noticedBy:
  - slave-far-behind
