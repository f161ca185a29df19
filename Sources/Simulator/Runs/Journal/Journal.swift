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

  /// Returns the input of an event on a branch, looking in the branch's ancestors for events before its fork.
  func input(of event: Int, on branch: Branch.ID) -> Input? {
    let position = event - branches[branch].forkEvent - 1
    if position >= 0 {
      let inputs = branches[branch].inputs
      return position < inputs.count ? inputs[position] : nil
    }
    guard event > 0, let parent = branches[branch].parent else { return nil }
    return input(of: event, on: parent)
  }

  /// Returns the branch that stores an event, which is `branch` itself or one of its ancestors.
  func owner(of event: Int, on branch: Branch.ID) -> Branch.ID {
    let line = branches[branch]
    guard event <= line.forkEvent, let parent = line.parent else { return branch }
    return owner(of: event, on: parent)
  }

  /// Returns the timeline markers of a branch in order, including those inherited from its ancestors.
  func milestones(of branch: Branch.ID) -> [Milestone] {
    let line = branches[branch]
    guard let parent = line.parent else { return line.ownMilestones }
    return milestones(of: parent).prefix { $0.event <= line.forkEvent } + line.ownMilestones
  }

  /// Returns the milestones of a range of events, in time proportional to their number.
  func milestones(of branch: Branch.ID, in events: ClosedRange<Int>, among list: (Branch) -> [Milestone]) -> [Milestone] {
    let line = branches[branch]
    let own = list(line)
    let found = Array(own[own.position(ofFirstAfter: events.lowerBound - 1)..<own.position(ofFirstAfter: events.upperBound)])
    guard let parent = line.parent, events.lowerBound <= line.forkEvent else { return found }
    return milestones(of: parent, in: events.lowerBound...min(events.upperBound, line.forkEvent), among: list) + found
  }

  /// Returns the last of the most important milestones in each range of events. The ranges must be in order, without gaps.
  ///
  /// - Parameter importances: The importance of each kind, by its raw value.
  func topMilestones(of branch: Branch.ID, in ranges: [ClosedRange<Int>], importances: [Int], through end: Int = .max) -> [MilestoneMark?] {
    let line = branches[branch]
    let inherited = line.parent.map { topMilestones(of: $0, in: ranges, importances: importances, through: min(end, line.forkEvent)) }
    var tops = inherited ?? Array(repeating: nil, count: ranges.count)
    let marks = line.ownMarks
    var position = line.ownMilestones.position(ofFirstAfter: (ranges.first?.lowerBound ?? 0) - 1)
    for place in ranges.indices {
      let last = min(ranges[place].upperBound, end)
      var topImportance = tops[place].map { importances[Int($0.rawKind)] } ?? .min
      var topPosition = -1
      while position < marks.count && marks[position].event <= last {
        let importance = importances[Int(marks[position].rawKind)]
        if importance >= topImportance { topPosition = position }
        topImportance = max(topImportance, importance)
        position += 1
      }
      if topPosition >= 0 { tops[place] = marks[topPosition] }
    }
    return tops
  }

  func timings(on branch: Branch.ID) -> [EventTiming] {
    let line = branches[branch]
    guard let parent = line.parent else { return Array(line.ownTimings) }
    return Array(timings(on: parent).prefix(line.forkEvent)) + Array(line.ownTimings)
  }

  func actions(on branch: Branch.ID) -> [RunAction] {
    let line = branches[branch]
    guard let parent = line.parent else { return line.ownActions }
    return actions(on: parent).prefix { $0.event <= line.forkEvent } + line.ownActions
  }

  func occurrences(on branch: Branch.ID, after event: Int) -> [Occurrence] {
    let line = branches[branch]
    let first = line.ownOccurrences.lastIndex { $0.event <= event }.map { $0 + 1 } ?? 0
    let own = Array(line.ownOccurrences[first...])
    guard let parent = line.parent, event < line.forkEvent else { return own }
    return occurrences(on: parent, after: event).prefix { $0.event <= line.forkEvent } + own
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

  /// Whether an action follows the one at this position at once. Actions in a row count as one, and the keys stop after the last.
  func isContinued(at position: Int) -> Bool {
    let event = self[position].event
    let next = self.position(ofFirstAfter: event)
    guard next < count, self[next].event == event + 1, self[next].kind.isAction else { return false }
    return self[self.position(ofFirstAfter: event - 1)..<next].contains { $0.kind.isAction }
  }
}
