import Raft
import RaftRecording
import RandomSchedules
import Simulation
import TestSupport
import Testing

@Suite("Protocol settings in recordings") struct RecordedSettingsTests {
  static let optionSets: [(OptionalSettings, Bool)] = [
    (OptionalSettings([]), false), (OptionalSettings([.eager]), false), (OptionalSettings([.avoidStalls]), false),
    (OptionalSettings([.votesByID]), true), (OptionalSettings([.boundProposals]), false), (.tuned, false), (.tuned, true),
    ([.timedLeases], false), ([.direct], true), (OptionalSettings(OptionalSettings.tuned.enabled + [.direct]), false),
  ]

  @Test("A recording carries the fast track's options, and replays with them", arguments: optionSets)
  func fastTrackOptions(options: OptionalSettings, isHashed: Bool) throws {
    var comparedCount = 0
    for seed in Seeds.range(usual: 5, sample: 1) {
      var schedule = RandomSchedule(seed: seed, options: options)
      schedule.run(eventCount: 300)
      let run = try RecordedRun(settings: schedule.cluster.settings, inputs: schedule.inputs) {
        ($0.inputsPerMark, $0.payloads) = (1, isHashed ? .hashed : .kept)
      }
      var last: [NodeID: Replayed] = [:]
      for file in try run.files {
        let recording = try Recording(path: file)
        let config = recording.header.config
        // Some seeds restart nodes without direct commits.
        let isOverridden = schedule.cluster.node(config.id)?.ownSettings.isEmpty == false
        #expect(OptionalSettings(of: config) == options || isOverridden)
        let replayed = try Replayed([recording])
        #expect(replayed.difference == nil, "seed \(seed), \(file)")
        comparedCount += replayed.comparedCount
        last[config.id] = replayed
      }
      for node in run.cluster.nodes where node.isAlive && !isHashed {
        if let raft = node.raft?.raw { #expect(last[node.id]?.replay.isSame(as: raft) == true, "seed \(seed), node \(node.id)") }
      }
    }
    #expect(comparedCount > Sample.size(100, full: 1000))
  }

  @Test("Each optional setting has its own flag in an archived Config", arguments: OptionalSetting.allCases)
  func archived(setting: OptionalSetting) {
    var config = Config.published(id: 1)
    OptionalSettings([setting]).apply(to: &config)
    var writer = NumberArchive(isReading: false)
    writer.serialize(&config)
    var restored = Config.published(id: 1)
    var reader = NumberArchive(isReading: true, numbers: writer.numbers)
    reader.serialize(&restored)
    #expect(OptionalSettings(of: restored) == [setting])
  }

  @Test("A recording that begins during a timed lease restores it") func lease() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.checkQuorum = true
    settings.options = [.timedLeases]
    var cluster = Cluster(settings: settings)
    cluster.apply(.campaign(1))
    for _ in 0..<60 { cluster.apply(cluster.nextStepInput) }
    #expect(cluster.running(2)?.replica.promiseTicks ?? 0 > 0)
    let directory = try TemporaryDirectory()
    for id in [1, 2] as [NodeID] {
      var node = try #require(cluster.running(id)).raw
      node.record(to: FlightRecorder(directory: directory.path))
      #expect(try Replayed([Recording(path: "\(directory.path)/node-\(id).000001.frlog")]).replay.isSame(as: node))
    }
  }

  @Test("A recording that begins at any moment of a direct commit restores it") func direct() throws {
    var settings = ClusterSettings(nodeCount: 5)
    settings.options = .tuned
    settings.options[.direct] = true
    var cluster = Cluster(settings: settings)
    cluster.apply(.campaign(1))
    while !cluster.isSettled { cluster.apply(cluster.nextStepInput) }
    cluster.apply(.propose(node: 2, value: "x"))
    var countingStates = 0
    while !cluster.isSettled {
      cluster.apply(cluster.nextStepInput)
      let directory = try TemporaryDirectory()
      for id in [1, 2] as [NodeID] {
        var node = try #require(cluster.running(id)).raw
        if node.replica.direct.evidence != DirectEvidence() { countingStates += 1 }
        node.record(to: FlightRecorder(directory: directory.path))
        #expect(try Replayed([Recording(path: "\(directory.path)/node-\(id).000001.frlog")]).replay.isSame(as: node))
      }
    }
    #expect(countingStates > 0)
  }

  @Test("A setting from a newer version is refused, not ignored") func unknownSetting() throws {
    var config = Config.published(id: 1)
    var plain = NumberArchive(isReading: false)
    plain.serialize(&config)
    config.rules.avoidsStalls = true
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
