// Monkey test for the UI: sends seeded random keys, pastes, clicks, resizes, malformed escape sequences and commands.
//
// Usage: screen-monkey FIRST-SEED SEEDS ACTIONS [TRANSCRIPTS-DIRECTORY [ACTION,ACTION,…]]
//
// The tool prints each seed before running it, so that a crash can be traced to its seed. If a list of action numbers is given, the tool
// performs and prints only those actions.

import Foundation

let arguments = CommandLine.arguments.dropFirst().map { $0 }
guard arguments.count >= 3, let first = UInt64(arguments[0]), let seeds = UInt64(arguments[1]), let actionCount = Int(arguments[2]) else {
  exit(64)
}
let directory = arguments.count > 3 ? arguments[3] : ""
let names = ((try? FileManager.default.subpathsOfDirectory(atPath: directory)) ?? []).filter { $0.hasSuffix(".txt") }.sorted()
let transcripts = names.compactMap { try? String(contentsOfFile: "\(directory)/\($0)", encoding: .utf8) }
let chosen = arguments.count > 4 ? Set(arguments[4].split(separator: ",").compactMap { Int($0) }) : nil

/// Arms a timer that kills the process after `seconds` more seconds of CPU time.
func limitProcessorTime(seconds: Int) {
  var limit = itimerval(it_interval: timeval(), it_value: timeval(tv_sec: seconds, tv_usec: 0))
  #if os(Linux)
    setitimer(__itimer_which_t(ITIMER_PROF.rawValue), &limit, nil)
  #else
    setitimer(ITIMER_PROF, &limit, nil)
  #endif
}

var eventCount = 0
for seed in first..<first + seeds {
  printUnbuffered("seed \(seed)")
  // Treat 30 seconds of CPU time as a hang.
  limitProcessorTime(seconds: 30)
  let result = MonkeyRun(seed: seed, transcripts: transcripts, chosen: chosen).run(actionCount: actionCount, isVerbose: chosen != nil)
  eventCount += result.eventCount
  if let problem = result.problem {
    printUnbuffered("problem: \(problem)")
    exit(1)
  }
}
printUnbuffered("events \(eventCount)")
