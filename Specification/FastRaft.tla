------------------------------ MODULE FastRaft ------------------------------
(***************************************************************************)
(* Fast Raft is Raft with a second way to commit.                          *)
(*                                                                         *)
(* The classic track is Raft: the leader appends an entry, followers       *)
(* replicate it, and a majority commits it. On the fast track, a proposer  *)
(* broadcasts its value for an index. A server that has nothing at that    *)
(* index stores the value in a slot and sends the leader a vote for it.    *)
(* The leader appends a value of its choice. If three quarters of the      *)
(* voters hold that value, it is committed, two message delays after it    *)
(* was proposed.                                                           *)
(*                                                                         *)
(* The next leader may lack such an entry, because slots do not count when *)
(* logs are compared. Voters therefore attach hints to their election      *)
(* votes, reporting what they hold above the candidate's log. The winner   *)
(* adopts any value that a majority of them report. Most of the rules      *)
(* below keep these hints accurate.                                        *)
(*                                                                         *)
(* With direct commits (E6), a proposer counts acknowledgements and votes  *)
(* itself, so it may know of a commit before the leader does.              *)
(* With moves (E10), the leader appends the loser of a collision at once.  *)
(*                                                                         *)
(* In each step, one server handles a message or acts on its own. The step *)
(* ends with a disk write, and its messages are sent only after that (R11, *)
(* R18). A crash between steps therefore loses nothing that another server *)
(* has seen. The one exception is DecideAndCrash.                          *)
(*                                                                         *)
(* Features that do not affect safety are omitted: clocks, retransmission  *)
(* (L1-L7), pre-vote and flow control. Voters join and leave one at a      *)
(* time.                                                                   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
  Server,        \* All servers, including non-voters.
  Founder,       \* The initial voters.
  FastPath,      \* R17. The servers that use the fast track: all or none. With none, this is classic Raft.
  Bounded,       \* E5. The servers that vote only for fresh proposals, and recover only what a majority reports. Any subset is safe.
  Direct,        \* E6. The servers that release indexes as leaders, and commit them directly as followers. Any subset is safe.
  Proposal(_),   \* The values that may be proposed at an index. Each value targets one index at a time (L1).
  IsChange(_),   \* Whether a value is a membership change. A change is represented by the server that joins or leaves.
  IsMoved(_),    \* E10. Whether a value is a moved entry.
  Movable,       \* E10.3. The proposals that a leader may move: records of their index, value, moved value and the term that they name.
  None,          \* No entry, or no vote.
  TermMax,       \* The highest term to explore.
  IndexMax,      \* The highest index that a log can reach.
  Event,         \* The optional events to enable: "compact", "restart", "crash".
  Late,          \* Followers that only learn of commits from appends. All others learn immediately.
  Busy,          \* Servers whose state machine has stopped applying entries.
  Broken         \* The names of the mutants to enable. Each disables a rule.

VARIABLES
  (* Persistent state. *)
  term, vote,    \* As in Raft.
  log,           \* Raft's log, which holds only entries that a leader appended: a sequence of [term, value].
  slots,         \* Proposed values that the server stored above its log without the leader's approval, at most one per index.
  commit,        \* The classic commit index. Entries up to it are committed, and their terms are final.
  compacted,     \* The log up to this index has been replaced by a snapshot.
  voters,        \* The voters in the applied configuration.
  applied,       \* The last index applied to the state machine.
  (* Volatile state. *)
  role,          \* Follower, candidate (with its grants) or leader (with its match indexes).
  fast,          \* The fast commit index. Values up to it are committed, but their terms may still change (R15).
  stale,         \* E5. The indexes of the slots whose proposals the server has not received in its current term.
  votes,         \* votes[l][n][k]: the value that leader l has received as n's vote at index k.
  barrier,       \* A leader's fast track is closed until this index is committed (R14).
  (* Messages and history. *)
  sent,          \* The log, commit indexes and released index of each term's leader. Any part may arrive at any time, repeatedly, or never.
  copies,        \* E6. copies[t][n]: the acknowledgement and votes that n has copied to proposers in term t. They outlive the term's leader.
  chosen         \* Every value that any server has taken for committed. A history variable, used only by the properties.

vars == <<term, vote, log, slots, commit, compacted, voters, applied, role, fast, stale, votes, barrier, sent, copies, chosen>>

Without(mutant) == mutant \in Broken

Term == 0..TermMax
Index == 1..IndexMax
Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Highest(S) == CHOOSE a \in S : \A b \in S : b <= a

Last(n) == Len(log[n])
LastTerm(n) == IF log[n] = <<>> THEN 0 ELSE log[n][Last(n)].term
Noop(t) == t                            \* The empty entry that the leader of term t appends when elected.
Empty == 0                              \* A proposal's content ID with an empty payload. Only a mutant appends it.
NoSlots == [k \in Index |-> None]
NoVotes == [n \in Server |-> NoSlots]
Unsent == [log |-> <<>>, commit |-> 0, fast |-> 0, released |-> 0]
NoCopies == [n \in Server |-> [acknowledged |-> 0, votes |-> NoSlots]]

Follower == [is |-> "follower"]
Candidate == [is |-> "candidate", grants |-> [n \in Server |-> None]]
Leader == [is |-> "leader", match |-> [n \in Server |-> 0]]
Leads(l) == role[l].is = "leader"
IsCandidate(c) == role[c].is = "candidate"

-----------------------------------------------------------------------------
(* Rules *)

\* R1. A classic quorum is a majority.
ClassicQuorum(S, V) ==
  LET count == Cardinality(S \cap V)
  IN 2 * count > Cardinality(V) \/ (Without("M1") /\ 2 * count = Cardinality(V))

\* R1. A fast quorum is three quarters, so that it contains a majority of every classic quorum.
FastQuorum(S, V) == IF Without("M2") THEN ClassicQuorum(S, V) ELSE 4 * Cardinality(S \cap V) >= 3 * Cardinality(V)

\* Values are compared by content ID. An ID always denotes the same payload, even after its proposer restarts.
Same(k, x, y) == x = y \/ (Without("M24") /\ {x, y} \subseteq Proposal(k)) \/ (y = Empty /\ Proposal(k) = {x})

\* R2. A server may fill slots and vote only if its last entry is from the current term, so that it shares the leader's log.
VoterGate(n) == LastTerm(n) = term[n] \/ Without("M3") \/ Without("M3b")

\* R8. Slots do not count when logs are compared.
End(n) == IF Without("M6") THEN Highest({Last(n)} \cup {k \in Index : slots[n][k] # None}) ELSE Last(n)
Reaches(lastTerm, last, v) == lastTerm > LastTerm(v) \/ (lastTerm = LastTerm(v) /\ last >= End(v))
UpToDate(c, v) == Reaches(LastTerm(c), End(c), v)

\* R13, E10.1. Membership changes and moved entries are never stored in slots or reported in hints.
MayBeKept(n, value) == IF IsMoved(value) THEN Without("movedEntryRecovered") ELSE ~IsChange(value) \/ Without("M21")

\* R9. A voter reports everything that it holds above the candidate's log: both slots and entries from earlier leaders.
Hints(v, above) ==
  [k \in Index |->
    IF k <= above \/ v \notin FastPath \/ Without("M8") THEN None
    ELSE IF k > Last(v) THEN slots[v][k]
    ELSE IF k > compacted[v] /\ MayBeKept(v, log[v][k].value) /\ ~Without("M5") THEN log[v][k].value
    ELSE None]

\* R7. The slots of n once its log ends at a new entry with index `last`. Truncated entries move into slots instead of being lost.
SlotsAbove(n, last) ==
  [k \in Index |->
    IF k <= last \/ n \notin FastPath THEN None
    ELSE IF last <= Last(n) /\ Without("M17") THEN None
    ELSE IF k > Last(n) THEN slots[n][k]
    ELSE IF MayBeKept(n, log[n][k].value) /\ ~Without("M4") THEN log[n][k].value
    ELSE None]

\* E3. A server that rejects a proposal reports its log as committed up to this index.
KnownCommitted(n) == IF Without("rejectionOverstatesCommit") THEN Last(n) ELSE Min(fast[n], Last(n))

\* L1, E3. Server n can prove that another value is committed at index k, so the proposer of `value` may try another index. A compacted
\* entry proves nothing.
HasLost(n, k, value) ==
  k <= KnownCommitted(n) /\ IF k <= compacted[n] THEN Without("compactedRejectionMovesProposal") ELSE log[n][k].value # value

\* E10.5, E10.6. Server n can prove that the moved entry of proposal p will never commit. A compacted entry proves nothing.
RulesOutMove(n, p) ==
  \/ /\ commit[n] > 0
     /\ (IF Without("handoverFollowsNewTerm") THEN term[n] ELSE log[n][commit[n]].term) > p.term
     /\ \A k \in p.index + 1..commit[n] : k > compacted[n] /\ log[n][k].value # p.moved
  \/ Without("handoverFollowsLostIndex")

\* R10. Candidate c has won with the votes of Q. It must adopt a value that a majority of Q reported at index k.
Reported(c, Q, k) == {x \in {role[c].grants[v][k] : v \in Q} \ {None} : IsMoved(x) => MayBeKept(c, x)}
Binding(c, Q, k) ==
  LET heard == IF Without("M14") THEN voters[c] ELSE Q
  IN {x \in Reported(c, Q, k) : 2 * Cardinality({v \in Q : role[c].grants[v][k] = x}) > Cardinality(heard)}

\* R10. The sequences of values that c may recover from index k on. If no value has a majority at an index, c may adopt any reported value
\* or stop there. With E5 it stops.
RECURSIVE Recoveries(_, _, _)
Recoveries(c, Q, k) ==
  LET reported == Reported(c, Q, k)
      binding == Binding(c, Q, k)
      taken == IF Without("M8b") /\ slots[c][k] # None THEN {slots[c][k]} ELSE IF binding # {} THEN binding ELSE reported
  IN IF reported = {} THEN {<<>>}
     ELSE IF binding = {} /\ c \in Bounded THEN {<<>>}
     ELSE (IF binding = {} THEN {<<>>} ELSE {})
            \cup UNION {{<<x>> \o rest : rest \in IF k = IndexMax THEN {<<>>} ELSE Recoveries(c, Q, k + 1)} : x \in taken}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The consequences of a step. Votes and acknowledgements reach the        *)
(* leader, it commits what it can, and its followers learn of the commit.  *)
(* This all happens atomically to reduce the state space. That is sound    *)
(* while the voters stay the same, because a server that learns later can  *)
(* only do less. During a membership change, a stale configuration is      *)
(* dangerous, which `Late` and `Busy` model. So is a leader that learns    *)
(* later than a proposer, so released entries commit in separate steps.    *)
(*                                                                         *)
(* Primed variables refer to the state after the step.                     *)
(***************************************************************************)

\* R2, R4. The vote that leader l has from n at index k. The first vote is final, and only votes from the leader's term count.
\* E5. A stale slot gets no vote.
Vote(l, n, k) ==
  IF votes[l][n][k] # None THEN votes[l][n][k]
  ELSE IF role'[l].is = "leader" /\ term'[n] = term'[l] /\ VoterGate(n)' /\ k \notin stale'[n] THEN slots'[n][k]
  ELSE None

\* R6. Raft's commit rule: an entry from the leader's term that is stored on a classic quorum.
ClassicCommit(l) ==
  Highest({commit[l]} \cup {k \in commit[l] + 1..Len(log'[l]) :
    log'[l][k].term = term'[l] /\ ClassicQuorum({l} \cup {n \in Server : role'[l].match[n] >= k}, voters[l])})

\* R3, R14. A leader may commit on the fast track only after the classic track has committed its no-op, and also the first entry that it
\* appended after applying the last membership change (the entry at index `barrier`).
LeaderGate(l, committed) ==
  /\ (\E k \in 1..committed : log'[l][k].value = Noop(term'[l])) \/ Without("M3") \/ Without("M3a")
  /\ committed >= barrier[l] \/ Without("M18")
  /\ \A k \in applied[l] + 1..Len(log'[l]) : ~IsChange(log'[l][k].value)

\* R5. A vote counts only for the value that it names. An eager leader (E1) often holds a different value from the one that the voters hold.
Supports(k, x, value) == Same(k, x, value) \/ (Without("eagerLeaderCountsAnyVote") /\ x # None)

\* R5. The leader's entry at k is from its own term, and a fast quorum voted for its value. The leader's log counts as its vote.
HasFastQuorum(l, k) ==
  log'[l][k].term = term'[l] /\ FastQuorum({l} \cup {n \in Server : Supports(k, Vote(l, n, k), log'[l][k].value)}, voters[l])

\* R5. Fast commits happen strictly in index order.
FastCommit(l, committed) ==
  LET from == Max(fast[l], committed) IN
  IF from = Len(log'[l]) \/ l \notin FastPath \/ ~LeaderGate(l, committed) THEN from
  ELSE Highest({from} \cup {k \in from + 1..Len(log'[l]) : \A i \in (IF Without("M11") THEN k ELSE from + 1)..k : HasFastQuorum(l, i)})

\* The index up to which n's log is known to match its leader's. The leader only announces commits up to there.
Matching(n) ==
  IF Leads(n) THEN Last(n)
  ELSE IF n \in Late THEN 0
  ELSE Highest({0} \cup {role[l].match[n] : l \in {m \in Server : Leads(m) /\ term[m] = term[n]}})

\* E6.2. The copies that n has sent in term t. They cover only what is on its disk. The leader's acknowledgement is also its vote.
\* Copies for indexes that the leader has committed are dropped, because its appends say as much.
Copied(t, n) ==
  LET old == copies[t][n]
      sends == term'[n] = t /\ LastTerm(n)' = t
      acknowledged == IF sends THEN Len(log'[n]) ELSE old.acknowledged
      Held(k) == IF Leads(n)' THEN (IF k <= Len(log'[n]) THEN log'[n][k].value ELSE None)
                 ELSE IF k \in stale'[n] THEN None
                 ELSE slots'[n][k]
  IN [acknowledged |-> IF acknowledged <= sent'[t].fast THEN 0 ELSE acknowledged,
      votes |-> [k \in Index |-> IF k <= sent'[t].fast THEN None ELSE IF sends /\ old.votes[k] = None THEN Held(k) ELSE old.votes[k]]]

\* Applies the consequences of a step. `commits` and `fasts` are the classic and fast commit indexes that each server learned in the step.
\* `sending` is `sent` with any index that the step released, and any entry that it sent without writing.
FollowSending(commits, fasts, sending) ==
  /\ sent' = [t \in Term |->
       IF \E l \in Server : Leads(l)' /\ term'[l] = t
       THEN LET l == CHOOSE l \in Server : Leads(l)' /\ term'[l] = t
                committed == ClassicCommit(l)
            IN IF sending[t].released > fasts[l]
               THEN [sending[t] EXCEPT !.log = log'[l], !.commit = commits[l], !.fast = fasts[l]]
               ELSE [log |-> log'[l], commit |-> committed, fast |-> FastCommit(l, committed), released |-> 0]
       ELSE IF \A n \in Server : term'[n] > t THEN Unsent ELSE sending[t]]
  /\ copies' = IF Direct = {} THEN copies
               ELSE [t \in Term |-> IF sent'[t] = Unsent THEN NoCopies ELSE [n \in Server |-> Copied(t, n)]]
  \* R15. A follower advances its classic and fast commit indexes only as far as its log is known to match the leader's.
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
       {r \in {[index |-> k, value |-> log'[n][k].value, term |-> term'[n]] : k \in applied[n] + 1..Min(fast'[n], Len(log'[n]))} :
         ~\E s \in chosen : s.index = r.index /\ s.value = r.value /\ s.term <= r.term} : n \in Server}

Follow(commits, fasts) == FollowSending(commits, fasts, sent)

\* E5. A slot goes stale when the term changes, and a demoted entry is stale from the start. So is a slot that was read from
\* disk. The timeout is omitted, because a vote is counted in the step that fills the slot.
Age(restarted) ==
  stale' = [n \in Server |-> IF n \notin Bounded THEN {} ELSE
    {k \in Index : slots'[n][k] # None /\ (k \in stale[n] \/ k <= Last(n) \/ term'[n] # term[n] \/ n \in restarted)}]

FollowUp == Age({}) /\ Follow(commit, fast)

-----------------------------------------------------------------------------
(* Steps: the fast track *)

\* R2. Server n receives a fast proposal for index k. An occupied slot is never overwritten.
\* E5. Receiving the proposal in a stale slot again makes the slot fresh.
Insert(n, k, value) ==
  /\ n \in FastPath /\ k > Last(n) /\ VoterGate(n)
  /\ \/ slots[n][k] = None
     \/ k \in stale[n] /\ (slots[n][k] = value \/ Without("staleSlotOverwritten"))
     \/ Without("M9") /\ slots[n][k] # value
  /\ slots' = [slots EXCEPT ![n][k] = value]
  /\ stale' = [stale EXCEPT ![n] = @ \ {k}]
  /\ UNCHANGED <<term, vote, log, compacted, role>>
  /\ Follow(commit, fast)

\* E6.1. The leader releases the index that it is appending, and with it all earlier ones, if the fast track is open. The model releases
\* every such entry to every follower. It resets the released index once the leader has committed it.
Releasing(l) ==
  IF l \in Direct /\ (LeaderGate(l, commit[l]) \/ Without("releasesWhileClosed")) THEN [sent EXCEPT ![term[l]].released = Last(l) + 1] ELSE sent

\* R4. The leader decides the next index, once per term. It should wait for a classic quorum of votes and choose the most popular value,
\* since only that one can be fast-committed. But it may choose any value at any time, such as a proposal that only it received. Classic
\* proposals are modeled that way, and so are E1, where the leader appends a proposal as soon as it arrives, and E5, where it
\* appends a proposal in place of its own stale slot.
\* E2. A vote may carry only the value's content ID. Such a vote counts, but the leader can only append a value whose payload it has.
\* R14. The leader appends a membership change only after its no-op is committed, and only if its log has no unapplied change.
Decide(l, value) ==
  /\ Leads(l)
  /\ IsChange(value) => /\ \E k \in 1..commit[l] : log[l][k].value = Noop(term[l])
                        /\ \A k \in applied[l] + 1..Last(l) : ~IsChange(log[l][k].value)
  /\ log' = [log EXCEPT ![l] = Append(@, [term |-> term[l], value |-> value])]
  /\ slots' = [slots EXCEPT ![l][Last(l) + 1] = None]
  /\ UNCHANGED <<term, vote, compacted, role>>
  /\ Age({})
  /\ \E sending \in {Releasing(l)} : FollowSending(commit, fast, sending)

\* R11. A leader may send an entry before writing it. Here it crashes in between, so only its followers can get the entry.
DecideAndCrash(l, value) ==
  /\ "crash" \in Event /\ Leads(l) /\ ~IsChange(value)
  /\ role' = [role EXCEPT ![l] = Follower]
  /\ UNCHANGED <<term, vote, log, slots, compacted>>
  /\ Age({l})
  /\ \E sending \in {[Releasing(l) EXCEPT ![term[l]].log = Append(@, [term |-> term[l], value |-> value])]} :
       FollowSending(commit, [fast EXCEPT ![l] = commit[l]], sending)

\* E10.4. The leader of the term that proposal p names has another value at its index. It appends the moved entry, at most once.
MoveLoser(l, p) ==
  /\ Leads(l) /\ p.index <= Last(l) /\ log[l][p.index].value # p.value
  /\ Last(l) + TermMax - term[l] < IndexMax    \* The model leaves room for the later no-ops.
  /\ term[l] = p.term \/ Without("laterLeaderMoves")
  /\ (\A k \in 1..Last(l) : log[l][k].value # p.moved) \/ Without("movedTwice")
  /\ Decide(l, p.moved) \/ DecideAndCrash(l, p.moved)

\* Not part of the protocol. In this mutant of E2, the leader appends a value that it knows only from a vote by content ID.
DecideWithoutPayload(l) ==
  /\ Without("decidesWithoutPayload") /\ Leads(l) /\ Last(l) < IndexMax
  /\ slots[l][Last(l) + 1] = None /\ \E n \in Server : votes[l][n][Last(l) + 1] # None
  /\ Decide(l, Empty)

\* Not part of the protocol. In mutant M15, the leader replaces a value that it has already decided.
DecideAgain(l, k, value) ==
  /\ Without("M15") /\ Leads(l) /\ k \in fast[l] + 1..Last(l) /\ log[l][k].term = term[l] /\ log[l][k].value # value
  /\ log' = [log EXCEPT ![l] = Append(SubSeq(@, 1, k - 1), [term |-> term[l], value |-> value])]
  /\ role' = [role EXCEPT ![l].match = [n \in Server |-> Min(@[n], k - 1)]]
  /\ UNCHANGED <<term, vote, slots, compacted>>
  /\ FollowUp

-----------------------------------------------------------------------------
(* Steps: direct commits *)

\* The acknowledgements and votes reach a leader that has released an index.
Count(l) ==
  /\ Leads(l) /\ sent[term[l]].released > fast[l]
  /\ UNCHANGED <<term, vote, log, slots, compacted, role, stale>>
  /\ \E committed \in {ClassicCommit(l)} : \E known \in {FastCommit(l, committed)} :
       Follow([commit EXCEPT ![l] = committed], [fast EXCEPT ![l] = known])

\* E6.3. The servers whose copies tell n that they voted for `value` at index k, and those that acknowledged that index.
VotersFor(n, k, value) == {v \in Server : copies[term[n]][v].votes[k] = value}
Acknowledgers(n, k) ==
  {v \in Server : \/ copies[term[n]][v].acknowledged >= k
                  \/ Without("leaderAppendAcknowledges") /\ term[v] = term[n] /\ vote[v] = v
                  \/ Without("votesCountAsAcknowledgements") /\ v \in VotersFor(n, k, log[n][k].value)}

\* E6.3. A follower may count for a released index if it has the leader's entry there, and the leader's configuration.
MayCount(n, k) ==
  /\ k <= Min(sent[term[n]].released, Last(n)) /\ log[n][k].term = term[n]
  /\ (\A i \in applied[n] + 1..k : ~IsChange(log[n][i].value)) \/ Without("countsWithLaggingConfiguration")

\* E6.5. A proposer need not store its proposal, since Insert is optional. Its own acknowledgement counts as its vote, once.
HasDirectVotes(n, k) ==
  LET voted == VotersFor(n, k, log[n][k].value)
      own == {n} \cap Acknowledgers(n, k) \cap voters[n]
  IN \/ FastQuorum(voted \cup own, voters[n])
     \/ Without("proposerCountedTwice") /\ own # {} /\ n \in voted /\ \E v \in voters[n] : FastQuorum(voted \cup {v}, voters[n])

\* E6.3. Acknowledgements commit as in R6, and votes as in R5. Otherwise the two are never added together.
HasDirectQuorum(n, k) ==
  \/ MayCount(n, k) /\ ClassicQuorum(Acknowledgers(n, k), voters[n])
  \/ /\ k = fast[n] + 1 \/ Without("directCommitOutOfOrder")
     /\ \/ MayCount(n, k) /\ HasDirectVotes(n, k)
        \/ Without("votesCommitWithoutEntry") /\ \E value \in Proposal(k) : FastQuorum(VotersFor(n, k, value), voters[n])

\* E6.3. A follower commits index k without the leader. Only its fast commit index advances (R15).
CommitDirectly(n, k) ==
  /\ n \in Direct /\ role[n] = Follower /\ k > fast[n]
  /\ HasDirectQuorum(n, k) = TRUE
  /\ UNCHANGED <<term, vote, log, slots, compacted, role, stale>>
  /\ Follow(commit, [fast EXCEPT ![n] = k])

\* R16, E6.4. The index of a read that reaches leader l. A client may already have been told that a released entry is committed.
\* The leader answers once it has committed this index.
ReadIndex(l) == IF Without("readsIgnoreRelease") THEN fast[l] ELSE Max(fast[l], sent[term[l]].released)

-----------------------------------------------------------------------------
(* Steps: elections *)

\* A server campaigns in the next unused term. At most one candidate can win a term, so the others are not modeled: they behave like
\* servers that have seen the term and not voted.
\* R14. A server does not campaign while it has a committed but unapplied membership change.
Campaign(n) ==
  LET next == 1 + Highest({term[m] : m \in Server}) IN
  /\ ~Leads(n) /\ next <= TermMax /\ n \in voters[n]
  /\ (\A k \in applied[n] + 1..Min(fast[n], Last(n)) : ~IsChange(log[n][k].value)) \/ Without("M19")
  /\ term' = [term EXCEPT ![n] = next]
  /\ vote' = [vote EXCEPT ![n] = n]
  /\ role' = [role EXCEPT ![n] = [Candidate EXCEPT !.grants[n] = slots[n]]]
  /\ UNCHANGED <<log, slots, compacted>>
  /\ FollowUp

\* Voter v answers candidate c. A granted vote includes v's hints (R9).
\* R12. The voter rejects a candidate whose log ends below v's compacted index, because v could not report the compacted entries.
Answer(v, c) ==
  LET grants == UpToDate(c, v) /\ (Last(c) >= compacted[v] \/ Without("M16")) IN
  /\ IsCandidate(c) /\ v \in voters[c] \ {c}
  /\ term[v] < term[c] \/ (term[v] = term[c] /\ vote[v] = None)
  /\ term' = [term EXCEPT ![v] = term[c]]
  /\ vote' = [vote EXCEPT ![v] = IF grants THEN c ELSE None]
  /\ role' = [role EXCEPT ![v] = Follower, ![c].grants[v] = IF grants THEN Hints(v, Last(c)) ELSE None]
  /\ UNCHANGED <<log, slots, compacted>>
  /\ FollowUp

\* R10. A candidate wins with the votes of Q, which includes itself. It appends the recovered values and then its no-op, all in its own
\* term. Later votes are ignored.
Win(c, Q) ==
  /\ IsCandidate(c) /\ c \in Q /\ ClassicQuorum(Q, voters[c])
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

\* The possible previous indexes of an append that ends at `last`. FastRaftModel overrides this with a smaller set.
Starts(n, last) == 0..last

\* Server n receives an append from the leader of term t, with the entries after `previous` up to `last`.
\* R15. An append that starts below `commit` is acknowledged without the log consistency check. Using `fast` for this shortcut would be
\* unsafe, because the terms of entries above `commit` may still change.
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
  /\ Age({})
  \* R14. The commit index is persisted with the entries that carried it, before they are acknowledged.
  /\ LET Learned(frontier) == IF matches /\ ~Without("M20") THEN Min(frontier, last) ELSE 0
     IN Follow([commit EXCEPT ![n] = Max(@, Learned(sent[t].commit))], [fast EXCEPT ![n] = Max(@, Learned(sent[t].fast))])

-----------------------------------------------------------------------------
(* Steps: snapshots and crashes *)

\* R12. Compaction stops at the classic commit index, because a fast-committed entry above it may still be needed as a hint.
Compact(n) ==
  /\ "compact" \in Event
  /\ compacted' = [compacted EXCEPT ![n] = IF Without("M16") THEN applied[n] ELSE commit[n]]
  /\ UNCHANGED <<term, vote, log, slots, role>>
  /\ FollowUp

\* Server n receives leader l's snapshot. If n's log does not match, the snapshot replaces it, and anything above is kept in slots (R12).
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
  /\ Age({})
  /\ Follow([commit EXCEPT ![n] = Max(@, last)], [fast EXCEPT ![n] = Max(@, last)])

\* A crash loses all volatile state, including the fast commit index (R15).
Restart(n) ==
  LET stored == IF Without("M22") \/ Without("M22b-stored") THEN fast[n] ELSE commit[n] IN
  /\ "restart" \in Event
  /\ slots' = [slots EXCEPT ![n] = IF Without("M10") \/ (Without("ownSlotUnwritten") /\ n \in Direct) THEN NoSlots ELSE @]
  /\ role' = [role EXCEPT ![n] = Follower]
  /\ UNCHANGED <<term, vote, log, compacted>>
  /\ Age({n})
  /\ Follow([commit EXCEPT ![n] = stored], [fast EXCEPT ![n] = stored])

-----------------------------------------------------------------------------

\* Initially, term 1 has a leader and every voter has its no-op.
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
    /\ stale = [n \in Server |-> {}]
    /\ votes = [n \in Server |-> NoVotes]
    /\ barrier = [n \in Server |-> 0]
    /\ sent = [t \in Term |-> IF t = 1 THEN [log |-> first, commit |-> 1, fast |-> 1, released |-> 0] ELSE Unsent]
    /\ copies = [t \in Term |-> NoCopies]
    /\ chosen = {[index |-> 1, value |-> Noop(1), term |-> 1]}

Next ==
  \E n \in Server :
    \/ \E k \in Index : \E value \in Proposal(k) \ Server : Insert(n, k, value)
    \/ \E value \in Proposal(Last(n) + 1) : Decide(n, value) \/ DecideAndCrash(n, value)
    \/ \E p \in Movable : MoveLoser(n, p)
    \/ Count(n)
    \/ \E k \in Index : CommitDirectly(n, k)
    \/ DecideWithoutPayload(n)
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

\* L1. No value is committed at two indexes.
CommittedOnce == \A r, s \in chosen : r.value = s.value => r.index = s.index

\* E10. A proposal and its moved entry are not both committed.
MovedOnce == \A p \in Movable : ~({p.value, p.moved} \subseteq {r.value : r \in chosen})

\* As in Raft: if two logs have an entry with the same index and term, they are identical up to that entry.
LogMatching ==
  \A m, n \in Server : \A k \in 1..Min(Last(m), Last(n)) :
    log[m][k].term = log[n][k].term => \A i \in 1..k : log[m][i] = log[n][i]

SlotsAreAboveTheLog == \A n \in Server : \A k \in 1..Last(n) : slots[n][k] = None

\* Every leader has all values committed in earlier terms, on either track.
LeaderCompleteness ==
  \A l \in Server : Leads(l) =>
    \A r \in chosen : r.term < term[l] => r.index <= Last(l) /\ log[l][r.index].value = r.value

\* A follower's log matches its leader's up to the match index.
TrueAcknowledgement ==
  \A l, n \in Server : Leads(l) /\ term[n] = term[l] =>
    role[l].match[n] <= Last(n) /\ \A k \in 1..role[l].match[n] : log[n][k] = log[l][k]

\* The key invariant: in any quorum that elects a candidate, a majority reports each committed value that the candidate lacks.
ReportsBind ==
  \A c \in Server : IsCandidate(c) =>
    LET granted == {v \in Server : role[c].grants[v] # None} IN
    \A r \in chosen : r.index > Last(c) /\ r.term < term[c] /\ ClassicQuorum(granted, voters[c]) =>
      2 * Cardinality({v \in granted : role[c].grants[v][r.index] = r.value}) > Cardinality(granted)

\* R17. With the fast track off, no fast-track state is ever used.
ClassicRaft == FastPath = {} => slots = NoVotes /\ votes = [l \in Server |-> NoVotes] /\ fast = commit

\* R16. Once a leader's no-op is committed and a classic quorum has confirmed its leadership, its read index covers every commit.
ReadsSeeAll ==
  \A l \in Server :
    /\ Leads(l)
    /\ IF Without("M23") THEN log[l][commit[l]].term = term[l] ELSE \E k \in 1..commit[l] : log[l][k].value = Noop(term[l])
    /\ ClassicQuorum({n \in Server : term[n] <= term[l]}, voters[l])
    => \A r \in chosen : r.index <= ReadIndex(l)

=============================================================================
