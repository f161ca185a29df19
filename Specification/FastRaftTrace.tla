--------------------------- MODULE FastRaftTrace ---------------------------
(***************************************************************************)
(* Validates traces of the implementation against the rules of FastRaft.   *)
(*                                                                         *)
(* FastRaft takes large steps to keep model checking tractable. The        *)
(* implementation takes small ones: messages wait for disk writes, hints   *)
(* arrive in parts, and configurations can be joint. This module therefore *)
(* defines its own steps, one per trace line. Their preconditions are      *)
(* FastRaft's rules, and the resulting states must satisfy FastRaft's      *)
(* properties.                                                             *)
(*                                                                         *)
(* The trace is not trusted. Logs, slots, votes, disks and configurations  *)
(* are all recomputed here, and each line must match the computed state. A *)
(* message can only be received after it was sent, and it is only sent     *)
(* after the write that it depends on.                                     *)
(*                                                                         *)
(* TraceData defines Traces, Server and IndexMax. `fastraft validate`      *)
(* generates it and runs TLC, which prints a verdict for each trace.       *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, TraceData

CONSTANT None

VARIABLES
  trace, at,     \* The current trace and its next line. The first line describes the initial cluster.
  node,          \* The state of each server. See Blank.
  network,       \* The messages sent so far. Each may be delivered at any time, repeatedly, or never.
  led,           \* The log of each term's leader.
  chosen         \* For each index that any server has applied: the value, and the term in which it was first applied.

e == Traces[trace][at]
n == e.nid
m == e.msg
me == node[n]
HasFastPath == Traces[trace][1].fast

Range(f) == {f[i] : i \in DOMAIN f}
IsChange(value) == "change" \in DOMAIN value
IsMoved(value) == "moved" \in DOMAIN value
\* E10. The proposed value that a moved entry stands for.
Original(value) == IF IsMoved(value) THEN [field \in DOMAIN value \ {"moved"} |-> value[field]] ELSE value
MergesMessages == "merges" \in DOMAIN Traces[trace][1]
SharesCommit == "sharesCommit" \in DOMAIN Traces[trace][1]
IsBounded == "bounded" \in DOMAIN Traces[trace][1]
IsCopy(message) == "copy" \in DOMAIN message
IsMoveRefusal(message) == message.type = "MsgFastVote" /\ message.reject /\ message.logTerm > 0
Released(message) == IF "released" \in DOMAIN message THEN message.released ELSE 0
EndOf(append) == append.index + Len(append.entries)
Each(field) == [s \in Server |-> node[s][field]]
Nothing(k) == {}

F == INSTANCE FastRaft WITH
  Founder <- {}, FastPath <- Server, Bounded <- {}, Direct <- {}, Proposal <- Nothing, Movable <- {}, TermMax <- 0, Event <- {},
  Late <- {}, Busy <- {}, Broken <- {}, copies <- <<>>, stale <- [s \in Server |-> {}],
  term <- Each("term"), vote <- Each("vote"), log <- Each("log"), slots <- Each("slots"), commit <- Each("commit"),
  compacted <- Each("compacted"), voters <- [s \in Server |-> node[s].conf[1]], applied <- Each("applied"), role <- Each("role"),
  fast <- Each("fast"), votes <- Each("votes"), barrier <- Each("barrier"), sent <- led, chosen <- Range(chosen)

\* A precondition of a step. If it fails, validation of the trace stops and TLC prints the rule.
Demand(condition, rule) == IF condition THEN TRUE ELSE Print("refused " \o ToString(trace) \o " " \o ToString(at) \o " " \o rule, FALSE)

-----------------------------------------------------------------------------
(* Server state *)

Nobody == "0"
NoSlots == TLCEval([k \in 1..IndexMax |-> None])
NoMessage == [type |-> "none", term |-> 0]
EmptyDisk == [term |-> 0, vote |-> Nobody, commit |-> 0, incarnation |-> 0, log |-> <<>>, slots |-> NoSlots]
Durable(s) == TLCEval([field \in DOMAIN EmptyDisk |-> s[field]])

\* The state of a server that starts from `disk`. Uncommented fields correspond to variables of FastRaft.
Blank(disk) == disk @@ [
  role |-> F!Follower, fast |-> disk.commit, applied |-> 0, compacted |-> 0, barrier |-> 0,
  votes |-> {},                    \* On a leader, <<voter, index, value>> for each fast vote in its term.
  conf |-> <<{}, {}>>,             \* The voters, and the outgoing voters if the configuration is joint.
  configured |-> 0,                \* The index up to which membership changes have taken effect.
  early |-> 0,                     \* The number of founders that have taken effect before their entries were applied (D7).
  answers |-> {},                  \* <<index, whether it was rejected>> for each membership change that the server ever answered (D8).
  got |-> NoMessage,               \* The last message received.
  announced |-> {},                \* <<server, term>> for each server that announced support for votes by content ID (E2).
  proposed |-> {},                 \* <<term, index, value>> for each fast proposal received, with the receiver's term (E5).
  movable |-> {},                  \* The same, with the term that the proposal names (E10.3).
  objectors |-> {},                \* The servers whose latest response to this leader did not allow moves (E10.2).
  refused |-> {},                  \* The content IDs that the server has refused to move (E10.6).
  evidence |-> {},                 \* The copies received, and the appends that carried a release (E6).
  commits |-> {},                  \* <<term, index>> for each classic commit that the server ever made as a leader (E8).
  held |-> {},                     \* Messages waiting for the next write.
  writes |-> <<>>,                 \* Pending writes, each with the messages that depend on it.
  synced |-> disk.commit,          \* The disk's commit index after the last write that had to be synced.
  snapshot |-> 0,                  \* The index up to which the disk's log was compacted at the last write or restart.
  isTorn |-> FALSE,                \* Whether a crash has interrupted a write (D1).
  disk |-> disk]

Last == Len(me.log)
TermAt(log, k) == IF k \in DOMAIN log THEN log[k].term ELSE 0
Has(k, term) == k <= Last /\ TermAt(me.log, k) = term
AsLog(entries) == [i \in DOMAIN entries |-> [term |-> entries[i].term, value |-> entries[i].value]]
\* Whether the log has the entry that a leader's message builds on. A heartbeat may name the term of the last entry that it commits (D6).
HasBase(message) ==
  IF message.type = "MsgHeartbeat" THEN message.logTerm = 0 \/ Has(message.frontier, message.logTerm) ELSE Has(message.index, message.logTerm)
Follows(entries, k) == \A i \in DOMAIN entries : entries[i].index = k + i
Pairs(entries) == {<<x.index, x.value>> : x \in Range(entries)}
Filled(slots) == {<<k, slots[k]>> : k \in {i \in 1..IndexMax : slots[i] # None}}
AsSlots(pairs) == IF pairs = {} THEN NoSlots ELSE [k \in {p[1] : p \in pairs} |-> (CHOOSE p \in pairs : p[1] = k)[2]] @@ NoSlots
SlotsAbove(last) == IF HasFastPath THEN TLCEval(F!SlotsAbove(n, last)) ELSE NoSlots
\* E2. A vote by content ID names a value without carrying its payload.
IsByID(value) == "byID" \in DOMAIN value
ID(value) == <<value.node, value.incarnation, value.sequence, IsMoved(value)>>
Names(voted, value) == value # None /\ IF IsByID(voted) THEN ID(voted) = ID(value) ELSE voted = value
IsOwn(value) == value.node = n /\ value.incarnation = me.incarnation
\* E5. The server made this proposal, or received it in its current term. A trace has no clock, so the timeout is not checked.
IsFresh(k, value) == IsOwn(value) \/ <<me.term, k, value>> \in me.proposed
ShownConf == <<Range(e.conf[1]), Range(e.conf[2])>>
Leads == me.role.is = "leader"
Got(type) == me.got.type = type /\ me.got.term = me.term

\* Checks a trace line's persistent state against s. As in etcd/raft, a vote response is traced before the vote is recorded.
Shows(state, s, whose) ==
  /\ Demand(state.term = s.term, whose \o " has another term")
  /\ Demand(state.vote = s.vote \/ (e.name = "SendRequestVoteResponse" /\ state.vote = Nobody), whose \o " has another vote")
  /\ Demand(state.commit = s.commit, whose \o " has another commit index")
  /\ Demand(state.incarnation = s.incarnation, whose \o " has another incarnation")
  /\ Demand(state.last = Len(s.log) /\ state.lastTerm = TermAt(s.log, Len(s.log)), whose \o " has another log")
  /\ Demand(AsSlots(Pairs(state.slots)) = s.slots, whose \o " has other slots")

\* Moves the server of the current trace line to the given state, and checks that the line matches it.
Becomes(state) == \E s \in {state} :
  /\ Shows(e.state, s, "by the rules the server")
  /\ Demand(e.state.frontier = s.fast, "R15: by the rules the server has another fast commit index")
  /\ Demand(ShownConf = s.conf, "by the rules the server has other voters")
  /\ Demand((e.role = "StateLeader") = (s.role.is = "leader") /\ (e.role = "StateCandidate" => s.role.is = "candidate"),
            "by the rules the server has another role")
  /\ Demand(e.state.compacted <= s.commit, "R12: a log is compacted up to the commit index only")
  /\ node' = [node EXCEPT ![n] = [s EXCEPT !.compacted = e.state.compacted]]

Only(s) == Becomes(s) /\ UNCHANGED <<network, led, chosen>>
SendAtOnce(s) == Becomes(s) /\ network' = network \cup {m} /\ UNCHANGED <<led, chosen>>
SendAfterWrite(s) == Only([s EXCEPT !.held = @ \cup {m}])

-----------------------------------------------------------------------------
(* Configurations (Raft thesis, chapter 4) *)

Voters == me.conf[1] \cup me.conf[2]
Quorum(S) == F!ClassicQuorum(S, me.conf[1]) /\ (me.conf[2] = {} \/ F!ClassicQuorum(S, me.conf[2]))

Changed(conf, change) == <<(conf[1] \ Range(change.remove)) \cup Range(change.add), IF change.kind = "enter" THEN conf[1] ELSE {}>>

\* Whether a change is valid in a configuration. All servers skip invalid changes.
Fits(conf, value) ==
  /\ IsChange(value)
  /\ (value.change.kind = "leave") = (conf[2] # {})
  /\ LET new == Changed(conf, value.change)[1]
     IN new # {} /\ (value.change.kind = "simple" => Cardinality((new \ conf[1]) \cup (conf[1] \ new)) <= 1)

Answers == UNION {node[s].answers : s \in Server}

\* The indexes up to k of the membership changes that no server has rejected.
Unrejected(entries, k) == {i \in 1..k : IsChange(entries[i].value) /\ <<i, TRUE>> \notin Answers}

\* D8. A server that takes over the configuration at k, from a snapshot or at a restart, has accepted the changes that led to it.
AnswersAt(entries, k) == me.answers \cup {<<i, FALSE>> : i \in Unrejected(entries, k)}

\* The configuration after the entries up to k.
RECURSIVE ConfAt(_, _)
ConfAt(entries, k) ==
  LET changes == Unrejected(entries, k) IN
  IF changes = {} THEN <<Range(Traces[trace][1].voters), {}>>
  ELSE LET i == F!Highest(changes)
       IN CHOOSE new \in {IF Fits(old, entries[i].value) THEN Changed(old, entries[i].value.change) ELSE old : old \in {ConfAt(entries, i - 1)}} : TRUE

\* The indexes of membership changes that were passed to the application but have not taken effect yet.
Due == {k \in me.configured + 1..me.applied : Fits(me.conf, chosen[k].value)}
HasPendingChange(last) == Due # {} \/ \E k \in me.applied + 1..F!Min(last, Last) : IsChange(me.log[k].value)

\* The indexes of a bootstrap's entries. They have term 1, in which such a cluster has no leader.
Founding(log) == {k \in DOMAIN log : log[k].term = 1 /\ IsChange(log[1].value)}

\* D7. All founders may take effect with the first, so a configuration that is stored at k may be that of a later index.
ConfiguredAt(log, k) == IF k \in Founding(log) /\ Len(e.conf[1]) > k THEN F!Highest(Founding(log)) ELSE k

\* R14. After a membership change, the leader's fast track stays closed until a new entry is committed.
Configure(s, k, conf) == Only([s EXCEPT !.conf = conf, !.configured = k, !.barrier = Last + 1])

\* D7. The application still applies the entry of a founder that has taken effect early, which then changes nothing.
AddFounder(k) == Configure([me EXCEPT !.early = IF k > 1 THEN @ + 1 ELSE @], k, Changed(me.conf, me.log[k].value.change))

\* D8. The application may reject a change.
Answer(k) ==
  LET conf == Changed(me.conf, chosen[k].value.change)
      isRejected == conf # me.conf /\ ShownConf = me.conf
  IN /\ Demand(<<k, ~isRejected>> \notin Answers, "D8: all servers reject the same changes")
     /\ Configure([me EXCEPT !.answers = @ \cup {<<k, isRejected>>}], k, IF isRejected THEN me.conf ELSE conf)

ApplyConfChange ==
  LET Lowest(indexes) == CHOOSE k \in indexes : \A other \in indexes : k <= other
      HasEffect(value) == Changed(me.conf, value.change) # me.conf
      missing == {k \in Founding(me.log) : k \in me.configured + 1..me.commit /\ HasEffect(me.log[k].value)}
      isRepeat == me.early > 0 /\ ShownConf = me.conf /\ (Due = {} \/ HasEffect(chosen[Lowest(Due)].value))
  IN IF me.applied > 0 /\ missing # {} THEN AddFounder(Lowest(missing))
     ELSE IF isRepeat THEN Only([me EXCEPT !.early = @ - 1])
     ELSE Demand(Due # {}, "only a committed change takes effect, and each one once") /\ Answer(Lowest(Due))

\* D7. A bootstrap keeps the server's term and vote.
Bootstrap ==
  LET log == AsLog(e.prop.entries) IN
  /\ Demand(Last = 0, "only a server with an empty log is bootstrapped")
  /\ Demand(\A x \in Range(log) : x.term = 1 /\ IsChange(x.value), "a bootstrap only names the members")
  /\ Only([me EXCEPT !.term = F!Max(@, 1), !.log = log, !.commit = Len(log), !.fast = Len(log), !.conf = ConfAt(log, Len(log))])

-----------------------------------------------------------------------------
(* Disks and applications *)

\* D1. The indexes of the membership changes that another one follows, which therefore are committed.
Superseded(log) ==
  LET changes == {k \in DOMAIN log : IsChange(log[k].value)} IN {k \in changes : \E later \in changes \ Founding(log) : later > k}

\* D1, D7. The index up to which a stored log proves itself committed: its snapshot, a whole bootstrap, or a superseded change.
ProvenBy(log) ==
  LET IsWhole(line) == line.name = "Bootstrap" /\ AsLog(line.prop.entries) = log
  IN IF \E i \in 2..at : IsWhole(Traces[trace][i]) THEN Len(log) ELSE F!Highest(Superseded(log) \cup {F!Min(e.state.compacted, me.commit)})

\* A restart loses everything that is not on disk, and may lose a commit index that was not synced. Without the fast track, applied entries
\* are known to be classically committed (R15). On either track, so are applied membership changes (E8).
\* D1. After an interrupted write, the stored term may be older than the log.
Start ==
  LET applied == e.prop.applied
      log == me.disk.log
      changes == IF SharesCommit THEN {k \in 1..F!Min(applied, Len(log)) : IsChange(log[k].value)} ELSE {}
      least == IF HasFastPath THEN F!Highest(changes \cup {me.synced}) ELSE F!Highest(Superseded(log) \cup {me.synced, applied})
      most == F!Highest({least, me.disk.commit, ProvenBy(log)})
      commit == IF e.state.commit \in least..most THEN e.state.commit ELSE least
      term == F!Max(me.disk.term, TermAt(log, Len(log)))
      configured == ConfiguredAt(log, applied)
      history == IF configured > applied THEN log ELSE chosen
  IN /\ Demand(applied <= Len(chosen), "an application has only what was committed")
     /\ Demand(e.state.compacted \in me.snapshot..F!Max(me.snapshot, me.applied), "D1: a restart finds the snapshot that was stored")
     /\ Only([Blank([me.disk EXCEPT !.commit = F!Min(@, commit)]) EXCEPT
          !.term = term, !.vote = IF term > me.disk.term THEN Nobody ELSE @, !.incarnation = IF HasFastPath THEN @ + 1 ELSE 0,
          !.commit = commit, !.fast = commit, !.applied = applied, !.configured = configured, !.early = configured - applied,
          !.conf = ConfAt(history, configured), !.answers = AnswersAt(history, configured), !.commits = me.commits,
          !.synced = me.synced, !.snapshot = e.state.compacted])

\* The server queues a write of its state and passes committed entries to the application.
Ready ==
  LET entries == e.prop.entries
      last == me.applied + Len(entries)
      write == [disk |-> Durable(me), messages |-> me.held]
  IN /\ Demand(entries = <<>> \/ (Follows(entries, me.applied) /\ last <= F!Min(me.fast, Last)), "what is applied is committed, and in order")
     /\ Demand(\A x \in Range(entries) : x.term = me.log[x.index].term /\ x.value = Original(me.log[x.index].value), "what is applied is in the log")
     /\ Demand(\A x \in Range(entries) : x.index \in DOMAIN chosen => chosen[x.index].value = me.log[x.index].value, "OneValue is violated")
     /\ chosen' = chosen \o [i \in 1..last - Len(chosen) |-> [index |-> Len(chosen) + i, value |-> me.log[Len(chosen) + i].value, term |-> me.term]]
     /\ Becomes(IF e.prop.written THEN [me EXCEPT !.applied = last, !.writes = Append(@, write), !.held = {}] ELSE [me EXCEPT !.applied = last])
     /\ UNCHANGED <<network, led>>

\* D1. What a crash has left of a write: the old or the new hard state, with the old log or a beginning of the new one. A write
\* does not touch the entries that both logs share.
PartOf(disk) ==
  LET shown == e.prop.disk
      hard == IF shown.term = disk.term /\ shown.vote = disk.vote /\ shown.commit = disk.commit THEN disk ELSE me.disk
      shared == F!Highest({0} \cup {k \in DOMAIN disk.log : TermAt(me.disk.log, k) = disk.log[k].term})
      hasNewLog == shown.last \in shared..Len(disk.log) /\ shown.lastTerm = TermAt(disk.log, shown.last)
  IN [hard EXCEPT !.log = IF hasNewLog THEN SubSeq(disk.log, 1, shown.last) ELSE me.disk.log]

\* R11, R14, R18. Writes are ordered, and with the fast track atomic. Messages that depend on a write are sent only after it completes.
\* D1. Without the fast track, the write of a snapshot may leave the commit index as it was.
Persist ==
  LET keepsCommit == ~HasFastPath /\ e.prop.disk.compacted > me.disk.commit /\ e.prop.disk.commit = me.disk.commit
      whole == [Head(me.writes).disk EXCEPT !.commit = IF keepsCommit THEN me.disk.commit ELSE @]
      disk == IF HasFastPath THEN whole ELSE PartOf(whole)
      needsSync == [disk EXCEPT !.commit = me.disk.commit] # me.disk
  IN /\ Demand(me.writes # <<>>, "only a write that waits reaches the disk")
     /\ Shows(e.prop.disk, disk, "R11: by the rules the disk")
     /\ Demand(TermAt(disk.log, disk.commit) = TermAt(whole.log, disk.commit), "D1: entries are stored before their commit index")
     /\ Becomes([me EXCEPT
          !.disk = disk, !.writes = Tail(@), !.synced = IF needsSync THEN disk.commit ELSE @, !.snapshot = e.prop.disk.compacted,
          !.isTorn = disk # whole])
     /\ network' = IF disk = whole THEN network \cup Head(me.writes).messages ELSE network
     /\ UNCHANGED <<led, chosen>>

\* A merged message may contain only information from the messages that it combines. A merged append starts where one of them starts. It
\* ends where one of them ends, and has that message's commit indexes. Merging acknowledgements keeps only the highest, so it needs no rule.
IsMerged ==
  LET parts == {p \in network : p.type = m.type /\ p.from = m.from /\ p.to = m.to /\ p.term = m.term /\ ~p.reject /\ IsCopy(p) = IsCopy(m)} IN
  /\ MergesMessages /\ ~m.reject /\ m.type \in {"MsgApp", "MsgFastProp", "MsgFastVote"}
  /\ \A x \in Range(m.entries) : \E p \in parts : x \in Range(p.entries)
  /\ m.type = "MsgApp" =>
       /\ Follows(m.entries, m.index)
       /\ \E p \in parts : p.index = m.index /\ p.logTerm = m.logTerm
       /\ \E p \in parts : EndOf(p) = EndOf(m) /\ p.commit = m.commit /\ p.frontier = m.frontier
       /\ \E p \in parts : Released(p) = Released(m)

\* Only responses from the current term count.
Receive ==
  LET counts == m.term = me.term /\ ~m.reject
      isResponse == Leads /\ m.term = me.term /\ m.type \in {"MsgAppResp", "MsgHeartbeatResp"}
      allowsMoves == "moves" \in DOMAIN m
      objectors == IF ~isResponse THEN me.objectors ELSE IF allowsMoves THEN me.objectors \ {m.from} ELSE me.objectors \cup {m.from}
      s == [me EXCEPT !.got = m, !.objectors = objectors,
                      !.announced = IF "acceptsVotesByID" \in DOMAIN m THEN @ \cup {<<m.from, m.term>>} ELSE @]
  IN /\ Demand(m.to = n /\ (m \in network \/ IsMerged),
               "R11, R18: a message arrives only after it was sent, and after the write that it waits for")
     /\ Only(CASE counts /\ Leads /\ m.type = "MsgAppResp" -> [s EXCEPT !.role.match[m.from] = F!Max(@, m.index)]
               [] counts /\ Leads /\ m.type = "MsgFastVote" -> [s EXCEPT !.votes = @ \cup {<<m.from>> \o p : p \in Pairs(m.entries)}]
               [] counts /\ Leads /\ m.type = "MsgHeartbeatResp" -> [s EXCEPT !.role.confirmed[m.from] = F!Max(@, m.round)]
               [] counts /\ me.role.is = "candidate" /\ m.type = "MsgVoteResp" -> [s EXCEPT !.role.parts = @ \cup {m}]
               [] IsBounded /\ m.type = "MsgFastProp" -> [s EXCEPT !.proposed = @ \cup {<<me.term>> \o p : p \in Pairs(m.entries)},
                                                                   !.movable = @ \cup {<<m.logTerm>> \o p : p \in Pairs(m.entries)}]
               [] ~m.reject /\ (IsCopy(m) \/ Released(m) > 0) -> [s EXCEPT !.evidence = @ \cup {m}]
               [] OTHER -> s)

-----------------------------------------------------------------------------
(* Elections *)

\* Stepping down or moving to a later term is always safe, so pre-vote and check-quorum need no steps of their own.
BecomeFollower ==
  /\ Demand(e.state.term >= me.term, "a term never goes back")
  /\ Only([me EXCEPT !.term = e.state.term, !.vote = IF e.state.term = me.term THEN @ ELSE Nobody, !.role = F!Follower])

BecomeCandidate ==
  /\ Demand(~Leads /\ n \in Voters, "only a voter that is not the leader campaigns")
  /\ Demand(~HasPendingChange(me.fast), "R14: a server campaigns only after applying all committed changes")
  /\ Only([me EXCEPT !.term = @ + 1, !.vote = n, !.role = [is |-> "candidate", parts |-> {}]])

AskForVote ==
  /\ Demand(me.role.is = "candidate" /\ m.index = Last /\ Has(m.index, m.logTerm), "R8: a candidate names the end of its leader-approved log")
  /\ SendAfterWrite(me)

Reports(parts) == UNION {Pairs(part.entries) : part \in parts}

AnswerCandidate ==
  LET parts == {m} \cup {h \in me.held : h.type = m.type /\ h.term = m.term /\ h.to = m.to} IN
  IF m.reject \/ (m.to = n /\ me.vote = n) THEN SendAfterWrite(me) ELSE
  /\ Demand(Got("MsgVote") /\ me.got.from = m.to, "a vote answers a request of the own term")
  /\ Demand(me.vote \in {Nobody, m.to}, "a server votes for one candidate in a term")
  /\ Demand(F!Reaches(me.got.logTerm, me.got.index, n), "R8: the log of the candidate is up to date")
  /\ Demand(HasFastPath => me.got.index >= me.compacted, "R12: the log of the candidate reaches what the voter has compacted")
  /\ Demand(m.part \in 1..m.parts /\ {<<h.part, h.parts>> : h \in parts} = (1..m.part) \X {m.parts}, "R9: the parts of a vote are numbered")
  /\ Demand(m.part = m.parts => Reports(parts) = IF HasFastPath THEN Filled(F!Hints(n, me.got.index)) ELSE {},
            "R9: a vote reports all that the voter holds above the log of the candidate")
  /\ SendAfterWrite([me EXCEPT !.vote = m.to])

BecomeLeader ==
  LET Q == Range(e.prop.grants)
      Parts(v) == {part \in me.role.parts : part.from = v}
      grants == TLCEval([v \in Q |-> IF v = n THEN me.slots ELSE AsSlots(Reports(Parts(v)))])
  IN /\ Demand(me.role.is = "candidate", "only a candidate is elected")
     /\ Demand(\A v \in Q : \E p \in Parts(v) : {part.part : part \in Parts(v)} = 1..p.parts, "R9: a vote counts when all its parts have come")
     /\ Demand(Q \subseteq Voters /\ Quorum(Q), "R1: a classic quorum elects, in each half of a joint configuration")
     /\ Demand(HasFastPath /\ n \in Voters => n \in Q, "R10: the candidate is among those who report")
     /\ Demand(me.term \notin DOMAIN led, "a term has one leader")
     /\ Becomes([me EXCEPT !.votes = {}, !.objectors = {}, !.barrier = 0, !.role = F!Leader @@ [
          grants |-> grants, noop |-> 0, reads |-> <<>>, answered |-> 0, confirmed |-> [s \in Server |-> 0],
          leased |-> <<>>,         \* The indexes of the unanswered reads that need no quorum.
          releasable |-> {},       \* The indexes that were appended while the fast track was open (E6.1).
          released |-> 0]])        \* The highest index that an append has released.
     /\ led' = (me.term :> me.log) @@ led
     /\ UNCHANGED <<network, chosen>>

-----------------------------------------------------------------------------
(* Leader steps *)

IsNoopCommitted == me.role.noop \in 1..me.commit
Binding == F!Binding(n, DOMAIN me.role.grants, Last + 1)

\* R4, R10. A leader only appends to its log, and only entries of its own term.
Appends(s) ==
  LET entries == e.prop.entries
      log == me.log \o AsLog(entries)
      isOpen == /\ HasFastPath /\ IsNoopCommitted /\ me.commit >= me.barrier
                /\ me.conf[2] = {} /\ ~HasPendingChange(Last) /\ \A x \in Range(entries) : ~IsChange(x.value)
  IN /\ Demand(Follows(entries, Last) /\ \A x \in Range(entries) : x.term = me.term, "R4, R10: a leader appends, and with its own term")
     /\ Becomes([s EXCEPT !.log = log, !.slots = SlotsAbove(Len(log)), !.role.releasable = IF isOpen THEN @ \cup {Len(log)} ELSE @])
     /\ led' = [led EXCEPT ![me.term] = log]
     /\ UNCHANGED <<network, chosen>>

Recover ==
  /\ Demand(me.role.noop = 0 /\ Len(e.prop.entries) = 1, "R10: a leader recovers index after index, before its no-op")
  /\ Demand(e.prop.entries[1].value \in IF Binding # {} THEN Binding ELSE F!Reported(n, DOMAIN me.role.grants, Last + 1),
            "R10: a leader takes what a majority has reported, or else a reported value")
  /\ Demand(IsBounded => Binding # {}, "E5: a leader recovers only what a majority has reported")
  /\ Appends(me)

MayMove(value) ==
  /\ Demand(Voters \cap me.objectors = {}, "E10.2: a leader moves no proposal after a voter has answered without the setting")
  /\ Demand(\E p \in me.movable : p[1] = me.term /\ p[3] = Original(value) /\ p[2] <= Last,
            "E10.4: a leader moves only a proposal that names its term, and whose index it has filled")
  /\ Demand(\A k \in 1..Last : Original(me.log[k].value) # Original(value), "E10.4: a leader moves only a proposal that is not in its log")
  /\ Demand(ID(Original(value)) \notin me.refused, "E10.6: a leader does not move a proposal that it has refused")

Replicate ==
  LET changes == {x \in Range(e.prop.entries) : IsChange(x.value)} IN
  /\ Demand(changes # {} => Cardinality(changes) = 1 /\ ~HasPendingChange(Last) /\ (HasFastPath => IsNoopCommitted),
            "R14: one change at a time, and on the fast track after the no-op is committed")
  /\ \A x \in Range(e.prop.entries) : IsMoved(x.value) => MayMove(x.value)
  /\ IF me.role.noop > 0 THEN Appends(me) ELSE
     /\ Demand(Binding = {}, "R10: recovery ends only where no value has a majority of the reports")
     /\ Demand(F!LeaderCompleteness, "LeaderCompleteness is violated")
     /\ Appends([me EXCEPT !.role.noop = Last + 1])

\* E2. The leader takes a decided value's payload from its own slot or from a vote that carries the payload. Otherwise it appends a new
\* empty entry.
\* E5. The leader passes over its own stale slot, and may append a proposal that it could not store there.
Decide ==
  LET value == e.prop.entries[1].value IN
  /\ Demand(IsBounded => IsFresh(Last + 1, value) \/ \E v \in me.votes : v[2] = Last + 1 /\ Names(v[3], value),
            "E5: a leader decides only a value that was proposed or voted for in its term")
  /\ Demand(\/ me.slots[Last + 1] = value
            \/ IsBounded /\ me.slots[Last + 1] # None /\ IsFresh(Last + 1, value)
            \/ ~IsByID(value) /\ \E s \in Server : <<s, Last + 1, value>> \in me.votes
            \/ value.node = n /\ value.data = "" /\ ~\E v \in me.votes : ID(v[3]) = ID(value),
            "E2: a leader decides only a value whose payload it has")
  /\ Replicate

SendToFollower ==
  LET end == EndOf(m) IN
  /\ Demand(m.commit <= me.commit /\ m.frontier \in m.commit..me.fast, "a leader announces only committed indexes")
  /\ Demand(HasBase(m) /\ end <= Last /\ Follows(m.entries, m.index) /\ AsLog(m.entries) = SubSeq(me.log, m.index + 1, end),
            "a leader sends a part of its log")
  /\ Demand(m.type = "MsgHeartbeat" /\ m.frontier > 0 => m.frontier <= me.role.match[m.to], "R15: a heartbeat commits only what is known to match")
  /\ Demand(m.type = "MsgSnap" => end <= me.commit, "R12: a snapshot reaches up to the commit index only")
  /\ Demand(m.round <= Len(me.role.reads), "a heartbeat confirms only reads that came before it")
  /\ Demand(Released(m) = 0 \/ Released(m) \in me.role.releasable, "E6.1: a leader releases an index only while the fast track is open")
  /\ SendAtOnce([me EXCEPT !.role.released = F!Max(@, Released(m))])

Commit ==
  LET k == e.state.commit IN
  /\ Demand(k > me.commit /\ Has(k, me.term), "R6: a leader counts copies only for an entry of its own term")
  /\ Demand(Quorum({s \in Server : me.role.match[s] >= k}), "R6: a classic quorum has acknowledged, in each half of a joint configuration")
  /\ Only([me EXCEPT !.commit = k, !.fast = F!Max(@, k), !.commits = IF SharesCommit THEN @ \cup {<<me.term, k>>} ELSE @])

\* The leader's own log counts as its vote once it is durable.
FastCommit ==
  LET k == me.fast + 1
      holders == {v[1] : v \in {w \in me.votes : w[2] = k /\ Names(w[3], me.log[k].value)}} \cup {s \in {n} : me.role.match[n] >= k}
  IN /\ Demand(HasFastPath /\ IsNoopCommitted, "R3: the fast track opens when the no-op is committed")
     /\ Demand(me.conf[2] = {} /\ ~HasPendingChange(Last), "R14: the fast track is closed while the voters change")
     /\ Demand(e.prop.barrier \in me.barrier..me.commit, "R14: the fast track is closed until the barrier is committed")
     /\ Demand(e.state.frontier = k /\ Has(k, me.term), "R5: fast commits go in order, and are of the own term")
     /\ Demand(F!FastQuorum(holders, me.conf[1]), "R5: a fast quorum has voted for the value")
     /\ Only([me EXCEPT !.fast = k, !.votes = {v \in @ : v[2] > k}])

ReadsNeedNoQuorum == me.conf = <<{n}, {}>> \/ Traces[trace][1].leases
\* A leader whose timed lease has ended asks a quorum instead. When a lease ends is not checked here.
AsksQuorum ==
  LET next == Traces[trace][at + 1] IN
  at < Len(Traces[trace]) /\ next.nid = n /\ next.name = "SendAppendEntriesRequest" /\ next.msg.round > Len(me.role.reads)

\* E6.4. A read may also wait for an index whose release has not been sent yet.
Read ==
  LET k == e.prop.index IN
  /\ Demand(IsNoopCommitted, "R16: reads wait until the no-op is committed")
  /\ Demand(k = me.fast \/ (k > me.fast /\ k \in me.role.releasable), "R16: a read sees all that is committed on either track")
  /\ Demand(k >= me.role.released, "E6.4: a read sees all that is released")
  /\ Only(IF ReadsNeedNoQuorum /\ ~AsksQuorum THEN [me EXCEPT !.role.leased = Append(@, k)] ELSE [me EXCEPT !.role.reads = Append(@, k)])

\* Raft thesis, section 6.4. Reads are answered in the order in which they arrived.
AnswerRead ==
  LET round == me.role.answered + 1 IN
  /\ Demand(e.prop.index <= me.fast, "E6.4: a read waits until its index is committed")
  /\ IF me.role.leased # <<>> /\ Head(me.role.leased) = e.prop.index THEN Only([me EXCEPT !.role.leased = Tail(@)]) ELSE
     /\ Demand(round \in DOMAIN me.role.reads /\ e.prop.index = me.role.reads[round], "a read keeps its index")
     /\ Demand(Quorum({n} \cup {s \in Server : me.role.confirmed[s] >= round}), "a read waits until a classic quorum has confirmed the leader")
     /\ Only([me EXCEPT !.role.answered = round])

-----------------------------------------------------------------------------
(* Follower steps *)

\* The last index of the most recently received append or snapshot, and whether the log already contains it.
GotEnd == EndOf(me.got)
HasGot == HasBase(me.got) /\ \A x \in Range(me.got.entries) : Has(x.index, x.term)

\* R7. If an append truncates the log, the removed entries above the append's last index move into slots.
Accept ==
  /\ Demand(Got("MsgApp") /\ Has(me.got.index, me.got.logTerm), "R7: entries are appended only after a matching entry")
  /\ Demand(me.got.index >= me.commit /\ ~HasGot, "R7: a log is truncated only at a conflict above the commit index")
  /\ Only([me EXCEPT !.log = SubSeq(@, 1, me.got.index) \o AsLog(me.got.entries), !.slots = SlotsAbove(GotEnd)])

Install ==
  LET k == me.got.index
      configured == ConfiguredAt(led[me.term], k) IN
  /\ Demand(Got("MsgSnap") /\ k > me.commit /\ ~HasGot, "R12: a snapshot replaces only a log that lacks it")
  /\ Only([me EXCEPT
       !.log = SubSeq(led[me.term], 1, k), !.slots = SlotsAbove(k), !.commit = k, !.fast = F!Max(@, k), !.applied = F!Max(@, k),
       !.configured = configured, !.early = configured - k, !.conf = ConfAt(led[me.term], configured),
       !.answers = AnswersAt(led[me.term], configured)])

Demote == Demand(Pairs(e.prop.entries) \subseteq Filled(me.slots), "R7: a demoted entry is stored in a slot") /\ Only(me)

\* R15. A follower advances its classic and fast commit indexes only as far as its log is known to match the leader's. In a heartbeat, the
\* leader has already applied that limit.
Learn ==
  LET Learned(frontier) == CASE Got("MsgApp") -> F!Min(frontier, GotEnd) [] Got("MsgSnap") -> GotEnd [] OTHER -> frontier IN
  /\ Demand((Got("MsgApp") \/ Got("MsgSnap") \/ Got("MsgHeartbeat")) /\ HasGot, "R15: a follower learns of commits from its leader")
  /\ Only([me EXCEPT !.commit = F!Max(@, Learned(me.got.commit)), !.fast = F!Max(@, Learned(me.got.frontier))])

\* E8. Pre-votes are not traced, so this checks what a server learns in an election instead of the message that told it.
LearnInElection ==
  LET k == e.prop.index
      commits == UNION {node[s].commits : s \in Server}
  IN /\ Demand(SharesCommit /\ ~Leads /\ k > me.commit, "E8: only a server that does not lead learns of commits in an election")
     /\ Demand(\E c \in commits : c[1] <= me.term /\ c[2] >= k /\ Has(k, TermAt(led[c[1]], k)),
               "E8: a server learns only of its own entries, which a leader up to its own term has committed on the classic track")
     /\ Only([me EXCEPT !.commit = k, !.fast = F!Max(@, k)])

\* E6.3. A follower counts the copies of its term. Its own are among them, so it counts itself only after its write. So does the leader,
\* whose acknowledgement is also its vote.
CommitDirectly ==
  LET k == e.state.frontier
      Received(type) == {p \in me.evidence : p.type = type /\ p.term = me.term}
      WasAccepted(p) == Has(EndOf(p), me.term) /\ me.commit >= F!Min(p.commit, EndOf(p))
      releases == {p \in Received("MsgApp") : k <= F!Min(p.released, EndOf(p)) /\ WasAccepted(p)}
      acknowledgers == {p.from : p \in {q \in Received("MsgAppResp") : q.index >= k}}
      IsForEntry(p) == \E x \in Range(p.entries) : x.index = k /\ Names(x.value, me.log[k].value)
      holders == {p.from : p \in {q \in Received("MsgFastVote") : IsForEntry(q)}} \cup (acknowledgers \cap ({n} \cup {p.from : p \in releases}))
  IN /\ Demand(k > me.fast /\ Has(k, me.term), "E6.3: a follower commits only an entry that it has from the leader of its term")
     /\ Demand(releases # {}, "E6.1: a follower commits only an index that an accepted append has released")
     /\ Demand(~HasPendingChange(k), "E6.3: a follower counts only after applying all earlier membership changes")
     /\ Demand(Quorum(acknowledgers) \/ F!FastQuorum(holders, me.conf[1]), "E6.3: a classic quorum has acknowledged, or a fast quorum has voted")
     /\ Demand(Quorum(acknowledgers) \/ k = me.fast + 1, "E6.3: commits by votes go in order")
     /\ Only([me EXCEPT !.fast = k])

Acknowledge ==
  IF m.type = "MsgHeartbeatResp" THEN Demand(Got("MsgHeartbeat") /\ m.round = me.got.round, "a heartbeat gets its own answer") /\ SendAtOnce(me) ELSE
  /\ Demand(m.reject \/ m.index <= me.commit \/ (me.term \in DOMAIN led /\ Has(m.index, TermAt(led[me.term], m.index))),
            "R15: what is acknowledged is in the log, with the term that it has at the leader")
  /\ SendAfterWrite(me)

-----------------------------------------------------------------------------
(* Fast-track proposals and votes *)

\* R11. A content ID includes the proposer's incarnation, which increases at each restart. The proposal is sent only once that number is
\* on disk, so that the ID cannot be reused after a crash.
FastPropose ==
  /\ Demand(HasFastPath /\ \A x \in Range(m.entries) : IsOwn(x.value), "a proposer names a value by itself and its incarnation")
  /\ Demand(IsBounded => \A p \in network \cup me.held : p.type = m.type /\ p.from = n =>
                           \A x \in Range(m.entries), y \in Range(p.entries) : x.value = y.value => x.index = y.index,
            "E4: a proposal targets only one index")
  /\ Demand(m.logTerm > 0 => \A p \in network \cup me.held : p.type = m.type /\ Pairs(p.entries) \cap Pairs(m.entries) # {} => p.logTerm = m.logTerm,
            "E10.3: a proposal never names another term")
  /\ IF me.disk.incarnation = me.incarnation THEN SendAtOnce(me) ELSE SendAfterWrite(me)

Insert ==
  LET x == e.prop.entries[1] IN
  /\ Demand(IsOwn(x.value) \/ (me.got.type = "MsgFastProp" /\ <<x.index, x.value>> \in Pairs(me.got.entries)), "a slot takes what was proposed")
  /\ Demand(HasFastPath /\ F!VoterGate(n), "R2: only a server whose last entry has its term fills a slot")
  /\ Demand(x.index > Last /\ me.slots[x.index] = None, "R2: a value goes into an empty slot above the log")
  /\ Demand(F!MayBeKept(n, x.value), "R13: no change of the voters enters a slot")
  /\ Only([me EXCEPT !.slots[x.index] = x.value])

\* E6.2. A proposer that asks for copies accepts them by content ID.
IsRequestedCopy == IsCopy(m) /\ me.got.type = "MsgFastProp" /\ me.got.from = m.to /\ "direct" \in DOMAIN me.got

\* E7.3. In the rejection of a proposal for a compacted index, an entry without a content ID stands for "another value".
ReportsLoss == m.reject /\ m.index <= e.state.compacted /\ \E x \in Range(m.entries) : x.value.node = Nobody

RefuseMove ==
  LET id == ID(m.entries[1].value)
      IsAbsent(last) == \A k \in 1..last : IsMoved(me.log[k].value) => ID(Original(me.log[k].value)) # id
  IN /\ Demand(IF Leads /\ me.term = m.logTerm THEN IsAbsent(Last) ELSE TermAt(me.log, me.commit) > m.logTerm /\ IsAbsent(me.commit),
               "E10.6: a server refuses a move only if no moved entry can commit")
     /\ SendAfterWrite([me EXCEPT !.refused = @ \cup {id}])

Vote ==
  /\ Demand(m.reject \/ F!VoterGate(n), "R2: only a server whose last entry has its term votes")
  /\ Demand(m.reject \/ \A x \in Range(m.entries) : x.index > Last /\ Names(x.value, me.slots[x.index]), "R2: a server votes for what it holds")
  /\ Demand(IsBounded /\ ~m.reject => \A x \in Range(m.entries) : IsFresh(x.index, me.slots[x.index]),
            "E5: a server votes only for proposals that it received in its term")
  /\ Demand(m.to = n \/ (m.reject /\ m.index > Last) \/ <<m.to, m.term>> \in me.announced \/ IsRequestedCopy
              \/ \A x \in Range(m.entries) : ~IsByID(x.value),
            "E2: payloads are omitted only for a server that has announced that it accepts this")
  /\ Demand(m.reject => m.frontier <= F!KnownCommitted(n), "E3: a rejection reports only committed indexes")
  /\ Demand(ReportsLoss => me.got.type = "MsgFastProp" /\ <<m.index, me.log[m.index].value>> \notin Pairs(me.got.entries),
            "E7.3: a proposal is reported as lost only if another value is committed at its index")
  /\ Demand(m.reject /\ m.index <= m.frontier /\ ~ReportsLoss =>
              IF m.entries = <<>> THEN m.index <= e.state.compacted
              ELSE \A x \in Range(m.entries) : x.index = m.index /\ Names(x.value, me.log[m.index].value),
            "E3: a rejection carries the committed entry, unless it was compacted")
  /\ SendAfterWrite(me)

-----------------------------------------------------------------------------

AtLeader(step) == Demand(Leads, "only a leader does this") /\ step

\* Fast proposals and their rejections carry no term.
Sends(types, step) ==
  /\ Demand(m.type \in types /\ m.from = n, "a server sends in its own name")
  /\ Demand(m.term = me.term \/ m.type = "MsgFastProp" \/ (m.type = "MsgFastVote" /\ m.reject), "a message has the term of its sender")
  /\ step

Arrivals == {"ReceiveAppendEntriesRequest", "ReceiveAppendEntriesResponse", "ReceiveRequestVoteRequest", "ReceiveRequestVoteResponse",
             "ReceiveFastProposal", "ReceiveFastVote"}

Step ==
  CASE me.isTorn /\ e.name # "Start" -> Demand(FALSE, "R11: only a crash leaves a part of a write")
    [] e.name = "Ready" -> Ready
    [] e.name = "Persist" -> Persist
    [] e.name \in Arrivals -> Receive
    [] e.name = "SendAppendEntriesRequest" -> AtLeader(Sends({"MsgApp", "MsgHeartbeat", "MsgSnap"}, SendToFollower))
    [] e.name = "SendAppendEntriesResponse" -> Sends({"MsgAppResp", "MsgHeartbeatResp"}, Acknowledge)
    [] e.name = "SendRequestVoteRequest" -> Sends({"MsgVote"}, AskForVote)
    [] e.name = "SendRequestVoteResponse" -> Sends({"MsgVoteResp"}, AnswerCandidate)
    [] e.name = "FastPropose" -> Sends({"MsgFastProp"}, FastPropose)
    [] e.name = "SendFastVote" -> Sends({"MsgFastVote"}, IF IsMoveRefusal(m) THEN RefuseMove ELSE Vote)
    [] e.name = "Replicate" -> AtLeader(Replicate)
    [] e.name = "Decide" -> AtLeader(Decide)
    [] e.name = "Recover" -> AtLeader(Recover)
    [] e.name = "Commit" -> AtLeader(Commit)
    [] e.name = "FastCommit" -> IF Leads THEN FastCommit ELSE CommitDirectly
    [] e.name = "Read" -> AtLeader(Read)
    [] e.name = "AnswerRead" -> AtLeader(AnswerRead)
    [] e.name = "Insert" -> Insert
    [] e.name = "Accept" -> Accept
    [] e.name = "Install" -> Install
    [] e.name = "Demote" -> Demote
    [] e.name = "Learn" -> IF "prop" \in DOMAIN e THEN LearnInElection ELSE Learn
    [] e.name = "BecomeFollower" -> BecomeFollower
    [] e.name = "BecomeCandidate" -> BecomeCandidate
    [] e.name = "BecomeLeader" -> BecomeLeader
    [] e.name = "ApplyConfChange" -> ApplyConfChange
    [] e.name = "Start" -> Start
    [] e.name = "Bootstrap" -> Bootstrap
    [] OTHER -> Demand(FALSE, "there is no such event")

\* A content ID always denotes the same payload. A refusal to move a proposal names it without one.
OnePayload ==
  LET carriers == {message \in network : ~IsMoveRefusal(message)}
      named == {value \in UNION {{x.value : x \in Range(message.entries)} : message \in carriers} : value.node # Nobody /\ ~IsByID(value)}
  IN Cardinality({ID(value) : value \in named}) = Cardinality(named)

\* L1. No proposal is applied at two indexes. Membership changes and classic entries have no content ID, so they may repeat.
CommittedOnce ==
  LET named == {k \in DOMAIN chosen : chosen[k].value.node # Nobody} IN Cardinality({Original(chosen[k].value) : k \in named}) = Cardinality(named)

\* Committed entries agree, including those that no server has applied yet.
CommittedAgree == \A a, b \in Server : \A k \in 1..F!Min(node[a].commit, node[b].commit) : node[a].log[k] = node[b].log[k]

\* Expensive properties are only checked at the end of the trace.
End ==
  /\ Demand(F!LogMatching, "LogMatching is violated")
  /\ Demand(F!SlotsAreAboveTheLog, "SlotsAreAboveTheLog is violated")
  /\ Demand(CommittedAgree, "CommittedAgree is violated")
  /\ Demand(OnePayload, "OnePayload is violated")
  /\ Demand(CommittedOnce, "CommittedOnce is violated")
  /\ PrintT("accepted " \o ToString(trace))
  /\ UNCHANGED <<node, network, led, chosen>>

Init ==
  /\ trace \in DOMAIN Traces /\ at = 2
  /\ node = [s \in Server |-> Blank(EmptyDisk)]
  /\ network = {} /\ led = <<>> /\ chosen = <<>>

Next ==
  /\ at <= Len(Traces[trace]) + 1
  /\ IF at \in DOMAIN Traces[trace] THEN Step ELSE End
  /\ at' = at + 1 /\ UNCHANGED trace

\* Validation is deterministic, so the position in the trace identifies the state.
Place == <<trace, at>>

=============================================================================
