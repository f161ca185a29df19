// The text files that are part of the program, so that it needs none at run time. The compiler copies their bytes and tracks them as
// dependencies. SwiftPM's embedInCode would turn each file into an array literal, which is slow to compile.
#include "CBuiltInFiles.h"

#include <stddef.h>

#pragma clang diagnostic ignored "-Wc23-extensions"

#define BEGIN(name) {name, (const unsigned char[]){
#define END , 0}},

static const struct fastraft_built_in_file files[] = {
BEGIN("break-acknowledgement-before-durable.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-acknowledgement-before-durable.fastraft"
END
BEGIN("break-commit-by-union.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-commit-by-union.fastraft"
END
BEGIN("break-fast-despite-inherited-conf-change.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-fast-despite-inherited-conf-change.fastraft"
END
BEGIN("break-former-slot-content-wins.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-former-slot-content-wins.fastraft"
END
BEGIN("break-inherited-conf-changes-forgotten.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-inherited-conf-changes-forgotten.fastraft"
END
BEGIN("break-logs-not-compared.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-logs-not-compared.fastraft"
END
BEGIN("break-m1.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m1.fastraft"
END
BEGIN("break-m10.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m10.fastraft"
END
BEGIN("break-m11.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m11.fastraft"
END
BEGIN("break-m12.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m12.fastraft"
END
BEGIN("break-m14.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m14.fastraft"
END
BEGIN("break-m15.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m15.fastraft"
END
BEGIN("break-m16.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m16.fastraft"
END
BEGIN("break-m17.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m17.fastraft"
END
BEGIN("break-m18.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m18.fastraft"
END
BEGIN("break-m19.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m19.fastraft"
END
BEGIN("break-m2.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m2.fastraft"
END
BEGIN("break-m20.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m20.fastraft"
END
BEGIN("break-m21.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m21.fastraft"
END
BEGIN("break-m22.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22.fastraft"
END
BEGIN("break-m22b-append.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22b-append.fastraft"
END
BEGIN("break-m22b-snapshot.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22b-snapshot.fastraft"
END
BEGIN("break-m22b-stored.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22b-stored.fastraft"
END
BEGIN("break-m22c.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22c.fastraft"
END
BEGIN("break-m22d-drop.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22d-drop.fastraft"
END
BEGIN("break-m22d-wipe.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m22d-wipe.fastraft"
END
BEGIN("break-m23.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m23.fastraft"
END
BEGIN("break-m24.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m24.fastraft"
END
BEGIN("break-m25.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m25.fastraft"
END
BEGIN("break-m26-fast.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m26-fast.fastraft"
END
BEGIN("break-m26-two-lives.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m26-two-lives.fastraft"
END
BEGIN("break-m26.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m26.fastraft"
END
BEGIN("break-m3.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m3.fastraft"
END
BEGIN("break-m4.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m4.fastraft"
END
BEGIN("break-m5.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m5.fastraft"
END
BEGIN("break-m6.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m6.fastraft"
END
BEGIN("break-m7.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m7.fastraft"
END
BEGIN("break-m8.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m8.fastraft"
END
BEGIN("break-m8b.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m8b.fastraft"
END
BEGIN("break-m9.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-m9.fastraft"
END
BEGIN("break-older-terms-committed-by-count.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-older-terms-committed-by-count.fastraft"
END
BEGIN("break-older-writes-count-by-index.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-older-writes-count-by-index.fastraft"
END
BEGIN("break-reads-unconfirmed.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-reads-unconfirmed.fastraft"
END
BEGIN("break-repeated-grant-without-hints.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-repeated-grant-without-hints.fastraft"
END
BEGIN("break-vote-forgotten.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/break-vote-forgotten.fastraft"
END
BEGIN("classic-commit.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/classic-commit.fastraft"
END
BEGIN("contention.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/contention.fastraft"
END
BEGIN("crash-before-vote.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/crash-before-vote.fastraft"
END
BEGIN("fast-commit.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/fast-commit.fastraft"
END
BEGIN("first-steps.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/first-steps.fastraft"
END
BEGIN("late-joiner.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/late-joiner.fastraft"
END
BEGIN("leader-dies-after-fast-commit.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/leader-dies-after-fast-commit.fastraft"
END
BEGIN("leader-dies-with-minority.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/leader-dies-with-minority.fastraft"
END
BEGIN("lost-votes.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/lost-votes.fastraft"
END
BEGIN("partition.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/partition.fastraft"
END
BEGIN("split-vote.fastraft")
#embed "../RaftSession/Scenarios/BuiltIn/split-vote.fastraft"
END
BEGIN("a-lost-disk.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/a-lost-disk.lesson"
END
BEGIN("a-rule-switched-off.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/a-rule-switched-off.lesson"
END
BEGIN("commit-a-value.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/commit-a-value.lesson"
END
BEGIN("contention-and-fall-back.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/contention-and-fall-back.lesson"
END
BEGIN("delays-and-time.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/delays-and-time.lesson"
END
BEGIN("direct-commits.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/direct-commits.lesson"
END
BEGIN("elect-a-leader.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/elect-a-leader.lesson"
END
BEGIN("elect-the-laggard.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/elect-the-laggard.lesson"
END
BEGIN("figure-7.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/figure-7.lesson"
END
BEGIN("figure-8.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/figure-8.lesson"
END
BEGIN("force-a-fall-back.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/force-a-fall-back.lesson"
END
BEGIN("leader-dies-after-a-fast-commit.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/leader-dies-after-a-fast-commit.lesson"
END
BEGIN("leader-election.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/leader-election.lesson"
END
BEGIN("log-repair.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/log-repair.lesson"
END
BEGIN("lose-a-committed-value.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/lose-a-committed-value.lesson"
END
BEGIN("lose-a-fast-commit.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/lose-a-fast-commit.lesson"
END
BEGIN("lose-an-entry.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/lose-an-entry.lesson"
END
BEGIN("membership-changes.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/membership-changes.lesson"
END
BEGIN("open-the-fast-track.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/open-the-fast-track.lesson"
END
BEGIN("partitions-and-stale-leaders.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/partitions-and-stale-leaders.lesson"
END
BEGIN("pre-vote.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/pre-vote.lesson"
END
BEGIN("quorum-arithmetic.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/quorum-arithmetic.lesson"
END
BEGIN("read-a-stale-value.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/read-a-stale-value.lesson"
END
BEGIN("reads-by-lease.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/reads-by-lease.lesson"
END
BEGIN("reads.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/reads.lesson"
END
BEGIN("recover-a-value.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/recover-a-value.lesson"
END
BEGIN("replay-figure-8.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/replay-figure-8.lesson"
END
BEGIN("replication-and-commit.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/replication-and-commit.lesson"
END
BEGIN("retries-and-duplicates.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/retries-and-duplicates.lesson"
END
BEGIN("safety-in-one-picture.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/safety-in-one-picture.lesson"
END
BEGIN("snapshots.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/snapshots.lesson"
END
BEGIN("split-the-vote.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/split-the-vote.lesson"
END
BEGIN("split-votes-and-timers.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/split-votes-and-timers.lesson"
END
BEGIN("the-fast-track.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/the-fast-track.lesson"
END
BEGIN("timed-leases.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/timed-leases.lesson"
END
BEGIN("tour.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/tour.lesson"
END
BEGIN("two-frontiers.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/two-frontiers.lesson"
END
BEGIN("two-halves.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/two-halves.lesson"
END
BEGIN("two-leaders.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/two-leaders.lesson"
END
BEGIN("vote-twice.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/vote-twice.lesson"
END
BEGIN("what-is-a-log.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/what-is-a-log.lesson"
END
BEGIN("why-the-new-leader-must-ask.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/why-the-new-leader-must-ask.lesson"
END
BEGIN("win-a-collision.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/win-a-collision.lesson"
END
BEGIN("wipe-out-a-commit.lesson")
#embed "../RaftLessons/Lessons/BuiltIn/wipe-out-a-commit.lesson"
END
BEGIN("page.css")
#embed "../RaftExport/WebPage/page.css"
END
BEGIN("page.html")
#embed "../RaftExport/WebPage/page.html"
END
BEGIN("pictures.js")
#embed "../RaftExport/WebPage/pictures.js"
END
BEGIN("race-page.html")
#embed "../RaftExport/WebPage/race-page.html"
END
BEGIN("race-page.js")
#embed "../RaftExport/WebPage/race-page.js"
END
BEGIN("run-page.html")
#embed "../RaftExport/WebPage/run-page.html"
END
BEGIN("run-page.js")
#embed "../RaftExport/WebPage/run-page.js"
END
BEGIN("colorblind.toml")
#embed "../../themes/colorblind.toml"
END
BEGIN("dark.toml")
#embed "../../themes/dark.toml"
END
BEGIN("high-contrast.toml")
#embed "../../themes/high-contrast.toml"
END
BEGIN("light.toml")
#embed "../../themes/light.toml"
END
BEGIN("mono.toml")
#embed "../../themes/mono.toml"
END
BEGIN("FastRaft.tla")
#embed "../../Specification/FastRaft.tla"
END
BEGIN("FastRaftTrace.tla")
#embed "../../Specification/FastRaftTrace.tla"
END
};

const struct fastraft_built_in_file *fastraft_built_in_file_at(size_t position) {
  return position < sizeof files / sizeof *files ? &files[position] : NULL;
}
