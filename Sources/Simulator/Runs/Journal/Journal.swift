import Raft
import Simulation

/// The inputs of a run, by branch. States are not stored; they are computed by replaying the inputs.
///
/// ```
/// main    ●──1──2──3──4──5──6
/// branch 1         └──4──5
/// ```
struct Journal: Hashable, Sendable {
  private(set) var branches: [Branch] = [Branch(id: 0, name: "main", parent: nil, forkEvent: 0)]

  /// The events of a branch that one of its ancestors, or the branch itself, stores.
  private struct Part {
    let owner: Branch.ID
    let lastEvent: Int
  }

  /// The parts that have the events from `first` to `last`, oldest first. A branch can have hundreds of ancestors.
  private func parts(of branch: Branch.ID, from first: Int = 0, through last: Int = .max) -> [Part] {
    var part = Part(owner: owner(of: last, on: branch), lastEvent: last)
    var parts: [Part] = [part]
    while first <= branches[part.owner].forkEvent, let parent = branches[part.owner].parent {
      part = Part(owner: parent, lastEvent: branches[part.owner].forkEvent)
      parts.append(part)
    }
    return parts.reversed()
  }

  /// Returns the input of an event on a branch, looking in the branch's ancestors for events before its fork.
  func input(of event: Int, on branch: Branch.ID) -> Input? {
    let owner = owner(of: event, on: branch)
    let position = event - branches[owner].forkEvent - 1
    return position >= 0 && position < branches[owner].inputs.count ? branches[owner].inputs[position] : nil
  }

  /// Returns the branch that stores an event, which is `branch` itself or one of its ancestors.
  func owner(of event: Int, on branch: Branch.ID) -> Branch.ID {
    var owner = branch
    while event <= branches[owner].forkEvent, let parent = branches[owner].parent { owner = parent }
    return owner
  }

  /// Returns the milestones of a range of events in order, without copying them.
  func milestones(of branch: Branch.ID, in events: ClosedRange<Int>, among list: (Branch) -> [Milestone]) -> MilestoneSlices {
    let slices = parts(of: branch, from: events.lowerBound, through: events.upperBound).map { part in
      let own = list(branches[part.owner])
      return own[own.position(ofFirstAfter: events.lowerBound - 1)..<own.position(ofFirstAfter: part.lastEvent)]
    }
    return slices.joined()
  }

  /// Returns the last of the most important milestones in each range of events. The ranges must be in order, without gaps.
  ///
  /// - Parameter importances: The importance of each kind, by its raw value.
  func topMilestones(of branch: Branch.ID, in ranges: [ClosedRange<Int>], importances: [Int]) -> [MilestoneMark?] {
    var tops: [MilestoneMark?] = Array(repeating: nil, count: ranges.count)
    guard let first = ranges.first?.lowerBound, let last = ranges.last?.upperBound else { return tops }
    var place = 0
    var topImportance = Int.min
    for part in parts(of: branch, from: first, through: last) {
      let start = branches[part.owner].ownMilestones.position(ofFirstAfter: first - 1)
      let end = branches[part.owner].ownMilestones.position(ofFirstAfter: part.lastEvent)
      for mark in branches[part.owner].ownMarks[start..<end] {
        while mark.event > ranges[place].upperBound {
          place += 1
          topImportance = .min
        }
        let importance = importances[Int(mark.rawKind)]
        guard importance >= topImportance else { continue }
        topImportance = importance
        tops[place] = mark
      }
    }
    return tops
  }

  func timings(on branch: Branch.ID) -> [EventTiming] {
    parts(of: branch).flatMap { branches[$0.owner].ownTimings.prefix($0.lastEvent - branches[$0.owner].forkEvent) }
  }

  func actions(on branch: Branch.ID) -> [RunAction] {
    parts(of: branch).flatMap { part in branches[part.owner].ownActions.prefix { $0.event <= part.lastEvent } }
  }

  func occurrences(on branch: Branch.ID, after event: Int) -> [Occurrence] {
    parts(of: branch, from: event + 1).flatMap { part in
      let own = branches[part.owner].ownOccurrences
      let first = own.lastIndex { $0.event <= event }.map { $0 + 1 } ?? 0
      return own[first...].prefix { $0.event <= part.lastEvent }
    }
  }

  /// Applies an input to the state at the end of a branch, and notes what would otherwise take a replay to find out.
  mutating func append(_ input: Input, to branch: Branch.ID, applyingTo state: inout Cluster) -> EventRecord {
    let timing = EventTiming(of: input, after: state)
    var action = timing.isAutomatic || input.isRecordedStep ? nil : RunAction(input, after: state)
    let record = state.apply(input)
    branches[branch].inputs.append(input)
    branches[branch].ownTimings.append(timing)
    let event = branches[branch].eventCount
    if case .impossible? = record.facts.first { action = nil }
    if let action { branches[branch].ownActions.append(action) }
    if record.developments.isEmpty { return record }
    branches[branch].ownOccurrences += Occurrence.all(in: record, leadingTo: state)
    for development in record.developments {
      let milestone = Milestone(event: event, development)
      branches[branch].ownMilestones.append(milestone)
      if milestone.kind == .fault || milestone.kind == .heal { branches[branch].ownFaultsAndRepairs.append(milestone) }
      branches[branch].ownMarks.append(MilestoneMark(event: event, rawKind: development.kind.rawValue))
    }
    return record
  }

  /// Creates a branch that diverges from `branch` after `event`, and returns its ID.
  mutating func fork(from branch: Branch.ID, at event: Int) -> Branch.ID {
    let parent = owner(of: event, on: branch)
    let id = branches.count
    branches.append(Branch(id: id, name: "branch \(id)", parent: parent, forkEvent: event))
    // A second try from the same event leaves the same actions behind as the first.
    let isSecondTry = branches[branch].forkEvent == event && branches[branch].revision == nil
    branches[id].leftBranch = isSecondTry ? branches[branch].leftBranch ?? branch : branch
    return id
  }

  /// Creates a branch that shares no event with the others, and returns its ID.
  mutating func startAfresh(with settings: ClusterSettings, leaving branch: Branch.ID) -> Branch.ID {
    let id = branches.count
    branches.append(Branch(id: id, name: "branch \(id)", parent: nil, forkEvent: 0))
    branches[id].ownSettings = settings
    branches[id].leftBranch = branch
    return id
  }

  mutating func rename(_ branch: Branch.ID, to name: String) {
    branches[branch].name = name
  }

  mutating func setRevision(_ revision: Revision?, of branch: Branch.ID) {
    branches[branch].revision = revision
  }
}

extension Input {
  fileprivate var isRecordedStep: Bool { if case .recorded = self { true } else { false } }
}

package typealias MilestoneSlices = FlattenSequence<[ArraySlice<Milestone>]>

extension [Milestone] {
  /// The position of the first milestone after an event, or the count if there is none.
  package func position(ofFirstAfter event: Int) -> Int {
    var low = 0
    var high = count
    while low < high {
      let middle = (low + high) / 2
      if self[middle].event <= event { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
