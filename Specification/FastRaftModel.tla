---------------------------- MODULE FastRaftModel ----------------------------
(***************************************************************************)
(* A bounded instance of FastRaft for the TLC model checker. The `check`   *)
(* script sets the bounds.                                                 *)
(***************************************************************************)
EXTENDS FastRaft, TLC

CONSTANTS
  a, b, c, d, e,               \* Servers.
  x2, y2, x3, y3,              \* Values.
  m2,                          \* The moved entry of x2.
  MoveTerm,                    \* The term whose leader may move x2, or 0.
  Prefix                       \* The name of the schedule to run before the search starts. See `Schedule`.

VARIABLES
  at,                          \* The number of schedule steps taken so far.
  moved                        \* Whether the proposer of x2 has given up index 2. See `Moving` and `Handover`.

-----------------------------------------------------------------------------
(* The values that may be proposed at each index. *)

IsServer(value) == value \in Server

Uncontended(k) == IF k = 2 THEN {x2} ELSE {}
OneIndex(k) == IF k = 2 THEN {x2, y2} ELSE {}
TwoIndexes(k) == CASE k = 2 -> {x2, y2} [] k = 3 -> {x3, y3} [] OTHER -> {}
Moving(k) == CASE k = 2 -> {x2, y2} [] k = 3 -> {x2} [] OTHER -> {}
\* E4. x3 is the classic entry that carries the payload of x2 under a new content ID.
Handover(k) == CASE k = 2 -> {x2, y2} [] k = 3 -> {x3} [] OTHER -> {}
\* E10. The leader of term 1, or of term 2, may move x2. The `check` script sets MoveTerm.
Loser(k) == OneIndex(k)
LateLoser(k) == OneIndex(k)
IsM2(value) == value = m2
MovableX2 == IF MoveTerm = 0 THEN {} ELSE {[index |-> 2, value |-> x2, moved |-> m2, term |-> MoveTerm]}
JoinThenOne(k) == CASE k = 2 -> {d} [] k = 3 -> {x3, y3} [] OTHER -> {}
JoinThenTwo(k) == CASE k = 2 -> {d} [] k = 3 -> {x3} [] k = 4 -> {x2, y2} [] OTHER -> {}
TwoChanges(k) == CASE k = 2 -> {x2} [] k = 3 -> {x3, a} [] k = 4 -> {d} [] k = 6 -> {y2} [] OTHER -> {}

-----------------------------------------------------------------------------
(* State space reduction. *)

\* Servers are symmetric, and so are the values that compete for an index.
Symmetry == Permutations(Server) \cup Permutations({x2, y2}) \cup Permutations({x3, y3})
\* `Moving` and `Handover` retry only x2, and `Uncontended` proposes only x2, so the values are not symmetric.
ServerSymmetry == Permutations(Server)

\* All matching appends produce the same log, so it is enough to try the one that starts at the commit index.
OneStart(n, last) == {Min(commit[n], last)}
\* Also try one that starts below the fast commit index, which some mutants wrongly acknowledge without a check (R15).
TwoStarts(n, last) == {Min(commit[n], last), Min(Max(fast[n] - 1, 0), last)}

-----------------------------------------------------------------------------
(* Fixed opening steps, for mutants whose counterexamples are too deep for a search from Init. Server a leads term 1. *)

Schedule ==
  CASE Prefix = "none" -> <<>>
    [] Prefix = "two leaders" -> <<
         <<"decide", a, x2>>, <<"insert", b, 2, y2>>, <<"insert", c, 2, y2>>, <<"campaign", d>>>>
    [] Prefix = "loser kept" -> <<
         <<"insert", b, 2, x2>>, <<"decide", a, y2>>, <<"campaign", c>>, <<"answer", b, c>>, <<"win", c, {b, c}>>>>
    [] Prefix = "two indexes" -> <<
         <<"insert", b, 2, x2>>, <<"insert", c, 2, x2>>, <<"insert", b, 3, x3>>, <<"insert", c, 3, x3>>, <<"campaign", b>>,
         <<"answer", c, b>>, <<"decide", a, x2>>, <<"decide", a, x3>>>>
    [] Prefix = "two indexes of four" -> <<
         <<"insert", b, 2, x2>>, <<"insert", c, 2, x2>>, <<"insert", d, 2, x2>>, <<"insert", b, 3, x3>>, <<"insert", c, 3, x3>>,
         <<"insert", d, 3, y3>>, <<"campaign", b>>, <<"answer", c, b>>, <<"answer", d, b>>, <<"decide", a, x2>>, <<"decide", a, x3>>,
         <<"win", b, {b, c, d}>>>>
    [] Prefix = "three leaders" -> <<
         <<"insert", b, 2, x2>>, <<"insert", b, 3, x3>>, <<"insert", c, 3, x3>>, <<"insert", d, 3, y3>>, <<"campaign", b>>, <<"answer", a, b>>,
         <<"answer", d, b>>, <<"win", b, {a, b, d}>>, <<"campaign", a>>, <<"answer", c, a>>, <<"answer", d, a>>, <<"win", a, {a, c, d}>>,
         <<"accept", c, 3, 2>>, <<"accept", d, 3, 2>>, <<"campaign", d>>>>
    [] Prefix = "joined" -> <<
         <<"decide", a, d>>, <<"accept", b, 1, 2>>, <<"accept", d, 1, 2>>>>
    [] Prefix = "joined, barrier" -> <<
         <<"decide", a, d>>, <<"accept", b, 1, 2>>, <<"decide", a, x3>>, <<"accept", b, 1, 3>>, <<"accept", c, 1, 3>>, <<"accept", d, 1, 3>>>>
    [] Prefix = "left, barrier" -> <<
         <<"decide", a, d>>, <<"accept", b, 1, 2>>, <<"accept", c, 1, 2>>, <<"decide", a, x3>>, <<"accept", b, 1, 3>>, <<"accept", c, 1, 3>>,
         <<"accept", d, 1, 3>>, <<"insert", b, 4, x2>>, <<"insert", d, 4, x2>>, <<"campaign", c>>>>
    [] Prefix = "joined, votes" -> <<
         <<"decide", a, d>>, <<"accept", b, 1, 2>>, <<"accept", d, 1, 2>>, <<"insert", c, 3, x3>>, <<"insert", d, 3, x3>>, <<"campaign", b>>,
         <<"answer", c, b>>>>
    [] Prefix = "three votes" -> <<
         <<"insert", b, 2, x2>>, <<"insert", c, 2, x2>>, <<"insert", d, 2, x2>>, <<"campaign", d>>, <<"answer", c, d>>>>
    [] Prefix = "two votes" -> <<<<"insert", b, 2, x2>>, <<"insert", c, 2, x2>>, <<"decide", a, x2>>>>
    [] Prefix = "own vote" -> <<
         <<"insert", b, 2, x2>>, <<"insert", c, 2, x2>>, <<"decide", a, x2>>, <<"accept", b, 1, 2>>, <<"campaign", e>>>>
    [] Prefix = "own acknowledgement" -> <<
         <<"insert", b, 2, y2>>, <<"insert", c, 2, x2>>, <<"insert", d, 2, x2>>, <<"insert", e, 2, y2>>, <<"decide", a, x2>>,
         <<"accept", b, 1, 2>>, <<"campaign", e>>>>
    [] Prefix = "second index" -> <<
         <<"insert", b, 3, x3>>, <<"insert", c, 3, x3>>, <<"insert", d, 3, x3>>, <<"decide", a, x2>>, <<"decide", a, x3>>, <<"campaign", e>>,
         <<"answer", c, e>>, <<"answer", d, e>>>>
    [] Prefix = "two changes" -> <<
         <<"decide", a, x2>>, <<"decide", a, x3>>, <<"decide", a, d>>, <<"campaign", b>>, <<"answer", c, b>>, <<"win", b, {b, c}>>,
         <<"accept", c, 2, 2>>, <<"decide", b, a>>, <<"accept", c, 2, 3>>, <<"campaign", c>>, <<"answer", a, c>>, <<"win", c, {a, c}>>>>

Perform(step) ==
  CASE step[1] = "insert" -> Insert(step[2], step[3], step[4])
    [] step[1] = "decide" -> Decide(step[2], step[3])
    [] step[1] = "move" -> \E p \in Movable : MoveLoser(step[2], p)
    [] step[1] = "campaign" -> Campaign(step[2])
    [] step[1] = "answer" -> Answer(step[2], step[3])
    [] step[1] = "win" -> Win(step[2], step[3])
    [] step[1] = "accept" -> Accept(step[2], step[3], commit[step[2]], step[4])

\* The value that continues x2 at index 3, if the search has one: x2 itself, or its classic copy.
Sequel == IF Proposal(3) \in {{x2}, {x3}} /\ Proposal(2) = {x2, y2} THEN Proposal(3) ELSE {}

\* L1, E3, E4. The proposer of x2 learns from any server that another value won index 2. Its messages for that index may still arrive
\* afterwards. A proposal that merely expires has no sequel, except in a mutant.
Move ==
  /\ (Sequel # {} \/ Movable # {}) /\ ~moved
  /\ \A p \in Movable : \E n \in Server : RulesOutMove(n, p)
  /\ (\E n \in Server : HasLost(n, 2, x2)) \/ Without("expiredProposalHandedOver")
  /\ moved' = TRUE /\ UNCHANGED <<vars, at>>

\* The sequel is not proposed until the proposer has given up index 2.
NotAtIndex3UntilMoved == moved \/ \A n \in Server : slots'[n][3] \notin Sequel /\ (Len(log'[n]) >= 3 => log'[n][3].value \notin Sequel)

\* E4. A payload is not committed both as a fast proposal and as its classic copy.
\* E10.5. A proposal whose moved entry commits is never handed over.
HandedOverOnce ==
  /\ Sequel = {x3} => ~({x2, x3} \subseteq {r.value : r \in chosen})
  /\ moved => \A r \in chosen : r.value # m2

ModelInit == Init /\ at = 0 /\ moved = FALSE /\ (Prefix # "none" => Leads(a))
ModelNext ==
  \/ /\ IF at < Len(Schedule) THEN Perform(Schedule[at + 1]) /\ at' = at + 1 ELSE Next /\ UNCHANGED at
     /\ (Sequel # {} => NotAtIndex3UntilMoved) = TRUE
     /\ UNCHANGED moved
  \/ Move
ModelSpec == ModelInit /\ [][ModelNext]_<<vars, at, moved>>

=============================================================================
