import Raft
import RaftRecording
import RaftSimulation
import Testing

@Suite("Protocol settings in recordings") struct RecordedSettingsTests {
  static let optionSets: [(OptionalSettings, Bool)] = [
    (OptionalSettings([]), false), (OptionalSettings([.eager]), false), (OptionalSettings([.avoidStalls]), false),
    (OptionalSettings([.votesByID]), true), (OptionalSettings([.boundProposals]), false), (.tuned, false), (.tuned, true),
  ]

  @Test("A recording carries the fast track's options, and replays with them", arguments: optionSets)
  func fastTrackOptions(options: OptionalSettings, isHashed: Bool) throws {
    var comparedCount = 0
    for seed in UInt64(1)...5 {
      var schedule = RandomSchedule(seed: seed, options: options)
      schedule.run(eventCount: 300)
      let run = try RecordedRun(settings: schedule.cluster.settings, inputs: schedule.inputs) {
        ($0.inputsPerMark, $0.payloads) = (1, isHashed ? .hashed : .kept)
      }
      var last: [NodeID: Replayed] = [:]
      for file in try run.files {
        let recording = try Recording(path: file)
        let config = recording.header.config
        #expect(OptionalSettings(of: config) == options)
        let replayed = try Replayed([recording])
        #expect(replayed.difference == nil, "seed \(seed), \(file)")
        comparedCount += replayed.comparedCount
        last[config.id] = replayed
      }
      for node in run.cluster.nodes where node.isAlive && !isHashed {
        if let raft = node.raft?.raw { #expect(last[node.id]?.replay.isSame(as: raft) == true, "seed \(seed), node \(node.id)") }
      }
    }
    #expect(comparedCount > 1000)
  }

  @Test("A setting from a newer version is refused, not ignored") func unknownSetting() throws {
    var config = Config(id: 1)
    var plain = NumberArchive(isReading: false)
    plain.serialize(&config)
    config.avoidsStalls = true
    var flagged = NumberArchive(isReading: false)
    flagged.serialize(&config)
    let field = try #require(plain.numbers.indices.first { plain.numbers[$0] != flagged.numbers[$0] })

    var known = NumberArchive(isReading: true, numbers: flagged.numbers)
    known.serialize(&config)
    #expect(known.problem == nil)

    var newer = NumberArchive(isReading: true, numbers: flagged.numbers)
    newer.numbers[field] |= 1 << 63
    newer.serialize(&config)
    #expect(newer.problem == "it uses a setting that this version does not know")
  }
}

/// An archive of numbers, which is all that a `Config` contains.
private struct NumberArchive: StateArchive {
  let isReading: Bool
  var numbers: [UInt64] = []
  var problem: String?

  mutating func serialize(_ number: inout UInt64) {
    if isReading { number = numbers.removeFirst() } else { numbers.append(number) }
  }

  mutating func serialize(_ bytes: inout [UInt8]) { refuse("unexpected bytes") }
  mutating func serialize(_ entry: inout Entry) { refuse("unexpected entry") }
  mutating func serialize(_ message: inout Message) { refuse("unexpected message") }
  mutating func serialize(_ snapshot: inout Snapshot) { refuse("unexpected snapshot") }
  mutating func serialize(count: inout Int) { refuse("unexpected count") }
  mutating func refuse(_ reason: String) { problem = reason }
}
