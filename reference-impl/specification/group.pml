/* One broker group in controller mode, with allAckInSyncStateSet=true, ASYNC_FLUSH and clean elections.
   docs/development/protocol.md explains the rules, and group.long.test.ts sets them and the bounds.

   There are no clocks: any step can be late, which covers pauses, partitions and false suspicions. The controllers are one
   reliable state, and may elect any member, because its last heartbeat can be from before a crash. A set is a bit mask. */
#define NONE 7
#define BIT(r) (1 << (r))
#define ALL (BIT(REPLICAS) - 1)
#define EACH(i, n) for (i : 0 .. n - 1)
#define WHEN(condition, action) if :: condition -> action :: else fi

typedef Replica {
  byte id[MESSAGES], tag[MESSAGES]; /* the log: each message, and its epoch */
  byte size, flushed;
  byte released;                    /* how much it may report or send without a flush */
  bit marked, recovering;           /* the file "unflushed" exists; it names an earlier boot */
  byte known, follows = NONE;       /* its epoch and its master; a master follows itself */
  bit restarted, linked;
  byte target, asks;                /* while recovering: the master's end at the handshake; the replicas to restore from */
  /* Only for a master: */
  byte set, counted, confirmed;     /* its SyncStateSet, that plus open proposals, and the confirm offset */
  byte began;                       /* its log end at its promotion, which a joining slave must reach */
  byte reported[REPLICAS];          /* 1 + each slave's last report; 0 for none */
  bit current                       /* it knows the newest SyncStateSet epoch */
}
Replica R[REPLICAS];
byte master, epoch = 1, members = ALL, proposal; /* the controllers, and the request on its way to them */
byte sent, promised, kills, cuts;
byte i, k, x; /* scratch, which every step resets */
#define DONE i = 0; k = 0; x = 0
#define ME R[r]
#define LEADS(r) (R[r].follows == r)
#define ONLY_COPY(r) (FLUSH_ALONE && R[r].set == BIT(r))
#define SAFE(r) (R[r].flushed > R[r].released -> R[r].flushed : R[r].released)
#define RANK(r) (R[r].size == 0 -> 0 : R[r].tag[R[r].size - 1] * 16 + R[r].size)

/* controller/state/replicas.ts */
inline newSetEpoch() { proposal = 0; EACH(i, REPLICAS) { R[i].current = 0 }; skip }

/* store/commit-log/unflushed-tail.ts */
inline append(r, message, inEpoch) {
  ME.id[ME.size] = message; ME.tag[ME.size] = inEpoch; ME.size++;
  WHEN(!ONLY_COPY(r), ME.marked = 1; ME.released = ME.size)
}
inline flush(r, to) { ME.flushed = to; WHEN(ONLY_COPY(r) && ME.flushed >= ME.released, ME.marked = 0) }
inline truncate(r, to) {
  ME.size = to;
  EACH(i, MESSAGES) { WHEN(i >= ME.size, ME.id[i] = 0; ME.tag[i] = 0) }
  WHEN(ME.flushed > ME.size, ME.flushed = ME.size);
  WHEN(ME.released > ME.size, ME.released = ME.size)
}
inline restored(r) { ME.recovering = 0; ME.target = 0; ME.asks = 0 }

/* ha/auto-switch-slave.ts */
inline keepCommonPrefix(r, m) {
  k = 0; do :: k < ME.size && k < R[m].size && ME.tag[k] == R[m].tag[k] -> k++ :: else -> break od;
  truncate(r, k)
}
inline copy(r, m) { append(r, R[m].id[ME.size], R[m].tag[ME.size]) }
inline report(r, m) {
  WHEN(SAFE(r) < ME.size, ME.flushed = ME.size);
  R[m].reported[r] = ME.size + 1;
  WHEN(!CATCH_UP || ME.size >= ME.target, restored(r))
}

inline dropRole(r) {
  EACH(i, REPLICAS) { ME.reported[i] = 0; WHEN(R[i].follows == r, R[i].linked = 0) }
  ME.set = 0; ME.counted = 0; ME.confirmed = 0; ME.began = 0; ME.current = 0; ME.linked = 0; ME.target = 0; ME.asks = 0
}
inline restart(r) { dropRole(r); ME.follows = NONE; ME.known = 0; ME.restarted = 1 }

proctype replica(byte r) {
end: do
  /* Sends: ha/sync-state.ts. A confirmed message is acknowledged, or given to consumers. */
  :: d_step { LEADS(r) && sent < MESSAGES -> sent++; printf("%d stores message %d\n", r, sent); append(r, sent, ME.known) ; DONE }
  :: d_step { LEADS(r) && ME.confirmed < (ONLY_COPY(r) -> ME.flushed : SAFE(r)) -> k = ME.confirmed; x = 1;
       EACH(i, REPLICAS) { WHEN(i != r && (ME.counted & BIT(i)) && ME.reported[i] <= k + 1, x = 0) }
       WHEN(x, printf("%d confirms offset %d\n", r, k); promised = promised | BIT(ME.id[k]); ME.confirmed++); DONE }
  :: d_step { ME.flushed < (cuts < POWER_LOSSES || LEADS(r) -> ME.size : 0) -> printf("%d flushes\n", r); flush(r, ME.flushed + 1); DONE }
  :: d_step { ONLY_COPY(r) && ME.marked && ME.flushed >= ME.released -> printf("%d removes its mark\n", r); ME.marked = 0; DONE }

  /* Faults. Each includes the restart. At most one replica is recovering. */
  :: d_step { kills < KILLS -> kills++; printf("%d is killed\n", r); restart(r); DONE }
  :: d_step { cuts < POWER_LOSSES -> EACH(i, REPLICAS) { x = x || (i != r && R[i].recovering) }
       WHEN(!x, cuts++; printf("%d loses power\n", r); truncate(r, ME.flushed); restart(r); ME.recovering = WAIT && ME.marked); DONE }

  /* The controllers: controller/requests */
  :: d_step { epoch < EPOCHS && (members & BIT(r)) -> printf("%d is elected\n", r);
       master = r; epoch++; members = BIT(r); newSetEpoch(); DONE }
  :: d_step { master == r && proposal -> members = proposal; printf("the set becomes %d\n", members); newSetEpoch(); DONE }
  :: d_step { ME.restarted -> printf("%d registers\n", r); WHEN(RENEW_SET && master == r, newSetEpoch()); ME.restarted = 0; DONE }

  /* Roles: broker/role/controlled.ts. A master that is elected again keeps its connections and their reports. */
  :: d_step { !ME.restarted && master != NONE && master != r && ME.known < epoch -> printf("%d follows %d\n", r, master);
       dropRole(r); ME.follows = master; ME.known = epoch; DONE }
  :: d_step { !ME.restarted && !ME.recovering && master == r && !ME.current ->
       printf("%d leads in epoch %d, set %d\n", r, epoch, members);
       WHEN(!LEADS(r), dropRole(r); ME.follows = r; ME.flushed = ME.size);
       WHEN(ME.known < epoch, ME.known = epoch; ME.began = ME.size);
       ME.set = members; ME.counted = members; ME.current = 1; DONE }

  /* Recovery without another master: broker/role/power-loss-recovery.ts, ha/restore-log.ts */
  :: d_step { ME.recovering && !ME.asks && (members & BIT(r)) -> printf("%d begins to restore its log\n", r);
       WHEN(END_EPOCH || master != r, master = NONE; newSetEpoch());
       dropRole(r); ME.follows = NONE; ME.asks = (ASK_ALL && members == BIT(r) -> ALL : members); DONE }
  :: d_step { ME.asks -> x = r; EACH(i, REPLICAS) { WHEN((ME.asks & BIT(i)) && RANK(i) > RANK(x), x = i) }
       printf("%d restores its log from %d\n", r, x);
       keepCommonPrefix(r, x); do :: ME.size < R[x].size -> copy(r, x) :: else -> break od;
       restored(r); DONE }

  /* The promise: the master of the newest epoch has every confirmed message. */
  :: d_step { LEADS(r) && master == r && ME.known == epoch -> EACH(i, MESSAGES) { x = x | BIT(ME.id[i]) }
       assert((promised & ~x) == 0); DONE }
  od
}

/* Slave r and master m. */
proctype link(byte r, m) {
end: do
  :: d_step { ME.follows == m && LEADS(m) && !ME.linked -> printf("%d connects to %d\n", r, m);
       keepCommonPrefix(r, m); ME.linked = 1; WHEN(ME.recovering, ME.target = SAFE(m)); report(r, m);
       /* The promise: a slave's log is a prefix of its master's. */
       EACH(i, ME.size) { assert(ME.id[i] == R[m].id[i]) }
       DONE }
  :: d_step { ME.follows == m && ME.linked && ME.size < SAFE(m) -> printf("%d copies\n", r); copy(r, m); report(r, m); DONE }
  :: d_step { R[m].current && (R[m].counted & BIT(r)) -> printf("%d proposes a set without %d\n", m, r);
       proposal = members & ~BIT(r); DONE }
  :: d_step { R[m].current && !(members & BIT(r)) && R[m].reported[r] > R[m].confirmed && R[m].reported[r] > R[m].began ->
       printf("%d proposes to add %d\n", m, r); proposal = members | BIT(r); R[m].counted = R[m].counted | BIT(r); DONE }
  od
}

init {
  byte r, m;
  atomic { EACH(r, REPLICAS) { run replica(r); EACH(m, REPLICAS) { WHEN(m != r, run link(r, m)) } } }
}
