------------------------------ MODULE FastRaft ------------------------------
(***************************************************************************)
(* Fast Raft is Raft with a second way to commit.                          *)
(*                                                                         *)
(* The classic track is Raft's: the leader appends an entry, followers     *)
(* copy it, and a majority commits it. On the fast track a proposer sends  *)
(* its value for an index to everybody. A server that holds nothing there  *)
(* keeps the value in a slot and votes for it at the leader. The leader    *)
(* appends a value of its choice. If three quarters of the voters hold     *)
(* that value, it is committed: two message delays after it was proposed.  *)
(*                                                                         *)
(* The next leader may lack such an entry, since slots do not count when   *)
(* logs are compared. So voters report with their votes what they hold     *)
(* above the candidate's log, and the winner takes over what a majority of *)
(* them reports. Most rules below make sure that these reports stay true.  *)
(*                                                                         *)
(* A step is what one server does with one message or by itself. It ends   *)
(* with a write to disk, and only then its messages leave (R11, R18). So a *)
(* crash between two steps loses nothing that others were told.            *)
(*                                                                         *)
(* Left out is what safety does not need: clocks, retransmission (L1-L7),  *)
(* pre-votes, flow control. Voters join and leave one at a time.           *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
  Server,        \* All servers, voters or not.
  Founder,       \* The first voters.
  FastPath,      \* R17. Who takes part in the fast track: all servers, or none of them. Without it this is classic Raft.
  Proposal(_),   \* What may be proposed for an index. Each value belongs to one index (L1).
  IsChange(_),   \* Whether a value changes the voters. In the steps below it is a server, which joins or leaves them.
  None,          \* No entry, or no vote.
  TermMax,       \* The highest term that a search looks at.
  IndexMax,      \* The highest index that a log can reach.
  Event,         \* What may happen beside the protocol: "compact", "restart".
  Late,          \* Followers that hear of commits with new entries only. All others hear at once.
  Busy,          \* Servers whose state machine applies nothing more.
  Broken         \* The mutants: names of rules that are switched off, to see what breaks.

VARIABLES
  (* On disk. *)
  term, vote,    \* As in Raft.
  log,           \* The leader-approved log, exactly Raft's: a sequence of [term, value].
  slots,         \* Self-approved values above the log, at most one an index.
  commit,        \* The classic frontier: the entries up to it are committed, with their terms.
  compacted,     \* The log up to here is only left as a snapshot.
  voters,        \* The configuration as far as it was applied.
  applied,       \* The state machine has everything up to here.
  (* In memory. *)
  role,          \* A follower; or a candidate with the grants that it has; or a leader with what others have acknowledged.
  fast,          \* The fast frontier: the values up to it are committed. Their terms may still change (R15).
  votes,         \* votes[l][n][k]: the value that n holds at index k, as leader l was told.
  barrier,       \* A leader's fast track is closed until this index is committed (R14).
  (* Messages and history. *)
  sent,          \* For each term, its leader's log and frontiers. Any part of it may arrive at any time, again, or never.
  chosen         \* What was ever applied anywhere. Only the properties at the end read it.

vars == <<term, vote, log, slots, commit, compacted, voters, applied, role, fast, votes, barrier, sent, chosen>>

Without(mutant) == mutant \in Broken

Term == 0..TermMax
Index == 1..IndexMax
Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Highest(S) == CHOOSE a \in S : \A b \in S : b <= a

Last(n) == Len(log[n])
LastTerm(n) == IF log[n] = <<>> THEN 0 ELSE log[n][Last(n)].term
Noop(t) == t                            \* The empty entry with which term t's leader begins.
NoSlots == [k \in Index |-> None]
NoVotes == [n \in Server |-> NoSlots]
Unsent == [log |-> <<>>, commit |-> 0, fast |-> 0]

Follower == [is |-> "follower"]
Candidate == [is |-> "candidate", grants |-> [n \in Server |-> None]]
Leader == [is |-> "leader", match |-> [n \in Server |-> 0]]
Leads(l) == role[l].is = "leader"
Stands(c) == role[c].is = "candidate"

-----------------------------------------------------------------------------
(* Rules *)

\* R1. More than half.
ClassicQuorum(S, V) ==
  LET count == Cardinality(S \cap V)
  IN 2 * count > Cardinality(V) \/ (Without("M1") /\ 2 * count = Cardinality(V))

\* R1. Three quarters: more than half of every classic quorum belongs to any fast quorum.
FastQuorum(S, V) == IF Without("M2") THEN ClassicQuorum(S, V) ELSE 4 * Cardinality(S \cap V) >= 3 * Cardinality(V)

\* Values are compared by name. A name stands for one payload for ever, also after its proposer has restarted.
Same(k, x, y) == x = y \/ (Without("M24") /\ {x, y} \subseteq Proposal(k))

\* R2. Only a server whose last entry has the current term shares the leader's log, and may fill slots and vote.
VoterGate(n) == LastTerm(n) = term[n] \/ Without("M3") \/ Without("M3b")

\* R8. Slots do not count when logs are compared.
End(n) == IF Without("M6") THEN Highest({Last(n)} \cup {k \in Index : slots[n][k] # None}) ELSE Last(n)
Reaches(lastTerm, last, v) == lastTerm > LastTerm(v) \/ (lastTerm = LastTerm(v) /\ last >= End(v))
UpToDate(c, v) == Reaches(LastTerm(c), End(c), v)

\* R13. Changes of the voters never enter slots, nor are they reported.
MayBeKept(value) == ~IsChange(value) \/ Without("M21")

\* R9. A voter reports everything that it holds above the candidate's log: slots, and also entries that a former leader approved.
Hints(v, above) ==
  [k \in Index |->
    IF k <= above \/ v \notin FastPath \/ Without("M8") THEN None
    ELSE IF k > Last(v) THEN slots[v][k]
    ELSE IF k > compacted[v] /\ MayBeKept(log[v][k].value) /\ ~Without("M5") THEN log[v][k].value
    ELSE None]

\* R7. The slots of n once its log ends at another leader's entry `last`: what is cut from the log is demoted, not dropped.
SlotsAbove(n, last) ==
  [k \in Index |->
    IF k <= last \/ n \notin FastPath THEN None
    ELSE IF last <= Last(n) /\ Without("M17") THEN None
    ELSE IF k > Last(n) THEN slots[n][k]
    ELSE IF MayBeKept(log[n][k].value) /\ ~Without("M4") THEN log[n][k].value
    ELSE None]

\* R10. Candidate c has won with the votes of Q. A value with more than half of their reports for index k must be taken.
Reported(c, Q, k) == {role[c].grants[v][k] : v \in Q} \ {None}
Binding(c, Q, k) ==
  LET heard == IF Without("M14") THEN voters[c] ELSE Q
  IN {x \in Reported(c, Q, k) : 2 * Cardinality({v \in Q : role[c].grants[v][k] = x}) > Cardinality(heard)}

\* R10. What c may take over from index k on: each result is a sequence of values. Where none is binding, any reported value may be taken, or
\* none from there on.
RECURSIVE Recoveries(_, _, _)
Recoveries(c, Q, k) ==
  LET reported == Reported(c, Q, k)
      binding == Binding(c, Q, k)
      taken == IF Without("M8b") /\ slots[c][k] # None THEN {slots[c][k]} ELSE IF binding # {} THEN binding ELSE reported
  IN IF reported = {} THEN {<<>>}
     ELSE (IF binding = {} THEN {<<>>} ELSE {})
            \cup UNION {{<<x>> \o rest : rest \in IF k = IndexMax THEN {<<>>} ELSE Recoveries(c, Q, k + 1)} : x \in taken}

-----------------------------------------------------------------------------
(***************************************************************************)
(* What follows from a step. Votes and acknowledgements reach the leader,  *)
(* it commits what it can, and its followers hear of it: all at once, so   *)
(* that there are fewer states. Nothing is lost by it while the voters     *)
(* stay the same, since a server that hears later can only do less. Where  *)
(* they change, an old configuration is a danger: see `Late` and `Busy`.   *)
(*                                                                         *)
(* A primed name is the state after the step.                              *)
(***************************************************************************)

\* R2, R4. What leader l knows of n's slot k. A first vote stands, and only votes of the leader's own term count.
Vote(l, n, k) ==
  IF votes[l][n][k] # None THEN votes[l][n][k]
  ELSE IF role'[l].is = "leader" /\ term'[n] = term'[l] /\ VoterGate(n)' THEN slots'[n][k]
  ELSE None

\* R6. Raft's rule: an entry of the leader's own term that a classic quorum has.
ClassicCommit(l) ==
  Highest({commit[l]} \cup {k \in commit[l] + 1..Len(log'[l]) :
    log'[l][k].term = term'[l] /\ ClassicQuorum({l} \cup {n \in Server : role'[l].match[n] >= k}, voters[l])})

\* R3, R14. The fast track is open once the leader's own no-op is committed classically, and with it the barrier after the last change.
LeaderGate(l, committed) ==
  /\ (\E k \in 1..committed : log'[l][k].value = Noop(term'[l])) \/ Without("M3") \/ Without("M3a")
  /\ committed >= barrier[l] \/ Without("M18")
  /\ \A k \in applied[l] + 1..Len(log'[l]) : ~IsChange(log'[l][k].value)

\* R5. The leader's value at k, of its own term, is what a fast quorum voted for. The leader's own log counts as its vote.
HasFastQuorum(l, k) ==
  log'[l][k].term = term'[l] /\ FastQuorum({l} \cup {n \in Server : Same(k, Vote(l, n, k), log'[l][k].value)}, voters[l])

\* R5. Index after index, never out of order.
FastCommit(l, committed) ==
  LET from == Max(fast[l], committed) IN
  IF from = Len(log'[l]) \/ l \notin FastPath \/ ~LeaderGate(l, committed) THEN from
  ELSE Highest({from} \cup {k \in from + 1..Len(log'[l]) : \A i \in (IF Without("M11") THEN k ELSE from + 1)..k : HasFastQuorum(l, i)})

\* How far n's log is known to be its leader's, who tells it of commits up to there.
Matching(n) ==
  IF Leads(n) THEN Last(n)
  ELSE IF n \in Late THEN 0
  ELSE Highest({0} \cup {role[l].match[n] : l \in {m \in Server : Leads(m) /\ term[m] = term[n]}})

\* `commits` and `fasts` are the frontiers that servers have learned in the step itself.
Follow(commits, fasts) ==
  /\ sent' = [t \in Term |->
       IF \E l \in Server : Leads(l)' /\ term'[l] = t
       THEN LET l == CHOOSE l \in Server : Leads(l)' /\ term'[l] = t
                committed == ClassicCommit(l)
            IN [log |-> log'[l], commit |-> committed, fast |-> FastCommit(l, committed)]
       ELSE IF \A n \in Server : term'[n] > t THEN Unsent ELSE sent[t]]
  \* R15. Both frontiers are clamped by what is known to match.
  /\ commit' = [n \in Server |-> Max(commits[n], Min(sent'[term'[n]].commit, Matching(n)'))]
  /\ fast' = [n \in Server |->
       Highest({commit'[n], fasts[n], Min(sent'[term'[n]].fast, IF Without("M22c") THEN Len(log'[n]) ELSE Matching(n)')})]
  /\ applied' = [n \in Server |-> IF n \in Busy THEN applied[n] ELSE Max(applied[n], Min(fast'[n], Len(log'[n])))]
  /\ voters' = [n \in Server |->
       IF applied'[n] = applied[n] THEN voters[n]
       ELSE LET changed == {log'[n][k].value : k \in applied[n] + 1..applied'[n]} \cap Server
            IN (voters[n] \ changed) \cup (changed \ voters[n])]
  /\ barrier' = [n \in Server |->
       IF ~Leads(n)' THEN 0 ELSE IF voters'[n] # voters[n] THEN Len(log'[n]) + 1 ELSE barrier[n]]
  /\ votes' = [l \in Server |->
       IF Leads(l)' \/ Without("M7") THEN [n \in Server |-> [k \in Index |-> IF k <= fast'[l] THEN None ELSE Vote(l, n, k)]] ELSE NoVotes]
  /\ chosen' = chosen \cup UNION {
       {r \in {[index |-> k, value |-> log'[n][k].value, term |-> term'[n]] : k \in applied[n] + 1..applied'[n]} :
         ~\E s \in chosen : s.index = r.index /\ s.value = r.value /\ s.term <= r.term} : n \in Server}

FollowUp == Follow(commit, fast)

-----------------------------------------------------------------------------
(* Steps: the fast track *)

\* R2. A fast proposal for index k reaches n. What a slot holds is never overwritten.
Insert(n, k, value) ==
  /\ n \in FastPath /\ k > Last(n) /\ VoterGate(n)
  /\ slots[n][k] = None \/ (Without("M9") /\ slots[n][k] # value)
  /\ slots' = [slots EXCEPT ![n][k] = value]
  /\ UNCHANGED <<term, vote, log, compacted, role>>
  /\ FollowUp

\* R4. The leader decides the next index, once in its term. It should wait for a classic quorum of votes and take the value with most of them,
\* since only that can commit fast; but it may take any value at any time, a proposal that it got alone for one. So do classic proposals.
\* R14. It appends a change of the voters only after its no-op is committed, and only while its log has no other one that is not applied.
Decide(l, value) ==
  /\ Leads(l)
  /\ IsChange(value) => /\ \E k \in 1..commit[l] : log[l][k].value = Noop(term[l])
                        /\ \A k \in applied[l] + 1..Last(l) : ~IsChange(log[l][k].value)
  /\ log' = [log EXCEPT ![l] = Append(@, [term |-> term[l], value |-> value])]
  /\ slots' = [slots EXCEPT ![l][Last(l) + 1] = None]
  /\ UNCHANGED <<term, vote, compacted, role>>
  /\ FollowUp

\* No step of the protocol: a leader that changes its mind.
DecideAgain(l, k, value) ==
  /\ Without("M15") /\ Leads(l) /\ k \in fast[l] + 1..Last(l) /\ log[l][k].term = term[l] /\ log[l][k].value # value
  /\ log' = [log EXCEPT ![l] = Append(SubSeq(@, 1, k - 1), [term |-> term[l], value |-> value])]
  /\ role' = [role EXCEPT ![l].match = [n \in Server |-> Min(@[n], k - 1)]]
  /\ UNCHANGED <<term, vote, slots, compacted>>
  /\ FollowUp

-----------------------------------------------------------------------------
(* Steps: elections *)

\* A server campaigns in the next term. Of several candidates in a term one can win at most, so the others are left out: they do no more than
\* servers that have heard of the term and vote for nobody.
\* R14. Nobody campaigns who knows that a change of the voters is committed and has not applied it.
Campaign(n) ==
  LET next == 1 + Highest({term[m] : m \in Server}) IN
  /\ ~Leads(n) /\ next <= TermMax /\ n \in voters[n]
  /\ (\A k \in applied[n] + 1..Min(fast[n], Last(n)) : ~IsChange(log[n][k].value)) \/ Without("M19")
  /\ term' = [term EXCEPT ![n] = next]
  /\ vote' = [vote EXCEPT ![n] = n]
  /\ role' = [role EXCEPT ![n] = [Candidate EXCEPT !.grants[n] = slots[n]]]
  /\ UNCHANGED <<log, slots, compacted>>
  /\ FollowUp

\* Voter v answers candidate c, and with its vote it reports what it holds (R9).
\* R12. It refuses a candidate whose log ends below what it has compacted itself, since that it could not report.
Answer(v, c) ==
  LET grants == UpToDate(c, v) /\ (Last(c) >= compacted[v] \/ Without("M16")) IN
  /\ Stands(c) /\ v \in voters[c] \ {c}
  /\ term[v] < term[c] \/ (term[v] = term[c] /\ vote[v] = None)
  /\ term' = [term EXCEPT ![v] = term[c]]
  /\ vote' = [vote EXCEPT ![v] = IF grants THEN c ELSE None]
  /\ role' = [role EXCEPT ![v] = Follower, ![c].grants[v] = IF grants THEN Hints(v, Last(c)) ELSE None]
  /\ UNCHANGED <<log, slots, compacted>>
  /\ FollowUp

\* R10. A candidate wins with the votes of Q, its own among them. It appends what they reported and then its no-op, all with its own term.
\* Votes that come later change nothing.
Win(c, Q) ==
  /\ Stands(c) /\ c \in Q /\ ClassicQuorum(Q, voters[c])
  /\ \A v \in Q : role[c].grants[v] # None
  /\ \E values \in IF c \in FastPath THEN Recoveries(c, Q, Last(c) + 1) ELSE {<<>>} :
       LET recovered == [i \in 1..Len(values) |-> [term |-> IF Without("M12") THEN LastTerm(c) ELSE term[c], value |-> values[i]]]
           new == log[c] \o recovered \o <<[term |-> term[c], value |-> Noop(term[c])]>>
       IN /\ log' = [log EXCEPT ![c] = new]
          /\ slots' = [slots EXCEPT ![c] = [k \in Index |-> IF k <= Len(new) THEN None ELSE @[k]]]
  /\ role' = [role EXCEPT ![c] = Leader]
  /\ UNCHANGED <<term, vote, compacted>>
  /\ FollowUp

-----------------------------------------------------------------------------
(* Steps: replication *)

\* Where an append that ends at `last` may start: after any index. FastRaftModel looks at fewer.
Starts(n, last) == 0..last

\* An append from term t's leader reaches n, with the entries after `previous` up to `last`.
\* R15. What is below the classic frontier is acknowledged unseen. That is true of `commit` only: above it a term may still change.
Accept(n, t, previous, last) ==
  LET entries == sent[t].log
      known == IF Without("M22") \/ Without("M22b-append") THEN fast[n] ELSE commit[n]
      matches == previous >= known /\ (previous = 0 \/ (previous <= Last(n) /\ log[n][previous].term = entries[previous].term))
      isNew == matches /\ \E k \in previous + 1..last : k > Last(n) \/ log[n][k].term # entries[k].term
      acknowledged == IF previous < known THEN known ELSE IF matches THEN last ELSE 0
  IN
  /\ t >= term[n] /\ ~(Leads(n) /\ term[n] = t)
  /\ term' = [term EXCEPT ![n] = t]
  /\ vote' = [vote EXCEPT ![n] = IF term[n] = t THEN @ ELSE None]
  /\ log' = [log EXCEPT ![n] = IF isNew THEN SubSeq(@, 1, previous) \o SubSeq(entries, previous + 1, last) ELSE @]
  /\ slots' = [slots EXCEPT ![n] = IF isNew THEN SlotsAbove(n, last) ELSE @]
  /\ role' = [m \in Server |->
       IF m = n THEN Follower
       ELSE IF Leads(m) /\ term[m] = t THEN [role[m] EXCEPT !.match[n] = Max(@, acknowledged)]
       ELSE role[m]]
  /\ UNCHANGED compacted
  \* R14. The commit index is stored with the entries that it came with, before they are acknowledged.
  /\ LET Learned(frontier) == IF matches /\ ~Without("M20") THEN Min(frontier, last) ELSE 0
     IN Follow([commit EXCEPT ![n] = Max(@, Learned(sent[t].commit))], [fast EXCEPT ![n] = Max(@, Learned(sent[t].fast))])

-----------------------------------------------------------------------------
(* Steps: snapshots and crashes *)

\* R12. A log is compacted up to the classic frontier only. A fast-committed entry above it may have to be reported.
Compact(n) ==
  /\ "compact" \in Event
  /\ compacted' = [compacted EXCEPT ![n] = IF Without("M16") THEN applied[n] ELSE commit[n]]
  /\ UNCHANGED <<term, vote, log, slots, role>>
  /\ FollowUp

\* The snapshot of leader l reaches n. If n's log does not match it, the log begins anew there; what n held above stays in slots (R12).
Install(n, l) ==
  LET last == compacted[l]
      known == IF Without("M22") \/ Without("M22b-snapshot") THEN applied[n] ELSE commit[n]
      isNew == last > known /\ ~(last <= Last(n) /\ log[n][last].term = log[l][last].term)
      kept == SlotsAbove(n, last)
      IsDropped(k) == (Without("M22d-drop") /\ k <= Last(n)) \/ (Without("M22d-wipe") /\ k > Last(n))
  IN
  /\ Leads(l) /\ term[l] >= term[n] /\ l # n /\ last > 0
  /\ term' = [term EXCEPT ![n] = term[l]]
  /\ vote' = [vote EXCEPT ![n] = IF term[n] = term[l] THEN @ ELSE None]
  /\ log' = [log EXCEPT ![n] = IF isNew THEN SubSeq(log[l], 1, last) ELSE @]
  /\ slots' = [slots EXCEPT ![n] = IF isNew THEN [k \in Index |-> IF IsDropped(k) THEN None ELSE kept[k]] ELSE @]
  /\ compacted' = [compacted EXCEPT ![n] = IF isNew THEN last ELSE @]
  /\ role' = [role EXCEPT ![n] = Follower, ![l].match[n] = Highest({@, known, last})]
  /\ Follow([commit EXCEPT ![n] = Max(@, last)], [fast EXCEPT ![n] = Max(@, last)])

\* A crash: what is in memory only is lost, the fast frontier too (R15).
Restart(n) ==
  LET stored == IF Without("M22") \/ Without("M22b-stored") THEN fast[n] ELSE commit[n] IN
  /\ "restart" \in Event
  /\ slots' = [slots EXCEPT ![n] = IF Without("M10") THEN NoSlots ELSE @]
  /\ role' = [role EXCEPT ![n] = Follower]
  /\ UNCHANGED <<term, vote, log, compacted>>
  /\ Follow([commit EXCEPT ![n] = stored], [fast EXCEPT ![n] = stored])

-----------------------------------------------------------------------------

\* A search begins with the leader of term 1. Everybody has its no-op.
Init ==
  \E l \in Founder :
    LET first == <<[term |-> 1, value |-> Noop(1)]>> IN
    /\ term = [n \in Server |-> IF n \in Founder THEN 1 ELSE 0]
    /\ vote = [n \in Server |-> IF n \in Founder THEN l ELSE None]
    /\ log = [n \in Server |-> IF n \in Founder THEN first ELSE <<>>]
    /\ slots = NoVotes
    /\ commit = [n \in Server |-> Len(log[n])]
    /\ compacted = [n \in Server |-> 0]
    /\ voters = [n \in Server |-> Founder]
    /\ applied = commit
    /\ role = [n \in Server |-> IF n = l THEN [Leader EXCEPT !.match = [m \in Server |-> IF m = l THEN 0 ELSE Len(log[m])]] ELSE Follower]
    /\ fast = commit
    /\ votes = [n \in Server |-> NoVotes]
    /\ barrier = [n \in Server |-> 0]
    /\ sent = [t \in Term |-> IF t = 1 THEN [log |-> first, commit |-> 1, fast |-> 1] ELSE Unsent]
    /\ chosen = {[index |-> 1, value |-> Noop(1), term |-> 1]}

Next ==
  \E n \in Server :
    \/ \E k \in Index : \E value \in Proposal(k) \ Server : Insert(n, k, value)
    \/ \E value \in Proposal(Last(n) + 1) : Decide(n, value)
    \/ \E k \in Index : \E value \in Proposal(k) : DecideAgain(n, k, value)
    \/ Campaign(n)
    \/ \E c \in Server : Answer(n, c)
    \/ \E Q \in SUBSET Server : Win(n, Q)
    \/ \E t \in Term : \E last \in 1..Len(sent[t].log) : \E previous \in Starts(n, last) : Accept(n, t, previous, last)
    \/ Compact(n)
    \/ \E l \in Server : Install(n, l)
    \/ Restart(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

\* No index ever has two committed values.
OneValue == \A r, s \in chosen : r.index = s.index => r.value = s.value

\* Raft's: logs that have an entry of the same index and term are the same up to there.
LogMatching ==
  \A m, n \in Server : \A k \in 1..Min(Last(m), Last(n)) :
    log[m][k].term = log[n][k].term => \A i \in 1..k : log[m][i] = log[n][i]

SlotsAreAboveTheLog == \A n \in Server : \A k \in 1..Last(n) : slots[n][k] = None

\* Every leader has what was committed in older terms, fast or not.
LeaderCompleteness ==
  \A l \in Server : Leads(l) =>
    \A r \in chosen : r.term < term[l] => r.index <= Last(l) /\ log[l][r.index].value = r.value

\* What a leader takes for acknowledged is in its follower's log.
TrueAcknowledgement ==
  \A l, n \in Server : Leads(l) /\ term[n] = term[l] =>
    role[l].match[n] <= Last(n) /\ \A k \in 1..role[l].match[n] : log[n][k] = log[l][k]

\* Why it holds: more than half of any voters that can elect a candidate report each committed value that it lacks.
ReportsBind ==
  \A c \in Server : Stands(c) =>
    LET granted == {v \in Server : role[c].grants[v] # None} IN
    \A r \in chosen : r.index > Last(c) /\ r.term < term[c] /\ ClassicQuorum(granted, voters[c]) =>
      2 * Cardinality({v \in granted : role[c].grants[v][r.index] = r.value}) > Cardinality(granted)

\* R17. With the fast path off nothing is left of it.
ClassicRaft == FastPath = {} => slots = NoVotes /\ votes = [l \in Server |-> NoVotes] /\ fast = commit

\* R16. A leader may serve a read once its own no-op is committed and a classic quorum has confirmed it. Then it knows of all commits.
ReadsSeeAll ==
  \A l \in Server :
    /\ Leads(l)
    /\ IF Without("M23") THEN log[l][commit[l]].term = term[l] ELSE \E k \in 1..commit[l] : log[l][k].value = Noop(term[l])
    /\ ClassicQuorum({n \in Server : term[n] <= term[l]}, voters[l])
    => \A r \in chosen : r.index <= fast[l]

=============================================================================
