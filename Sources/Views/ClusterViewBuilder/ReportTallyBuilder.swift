import ClusterView
import Explanations
import Raft
import Simulation
import TextFormats

/// Builds tallies of the entries that voters report in an election. A new leader uses these reports to recover values beyond the end of its
/// log.
struct ReportTallyBuilder {
  let cluster: Cluster
  let values: ValueNames

  private static let indexCount: Int = 3

  private typealias Report = (voter: NodeID, content: ContentID?, mark: VoteTally.Mark)

  /// The tallies for elections in progress, including reports that are still in flight.
  var open: [VoteTally] {
    let running: [Election] = cluster.elections.elections.suffix(cluster.nodes.count).filter { $0.isRunning }.map(cluster.includingOwnVote)
    guard !running.isEmpty else { return [] }
    let responses: [Message] = cluster.arrivingMessages(.voteResponse)
    return running.flatMap { election -> [VoteTally] in
      let grants: [Message] = responses.filter { $0.to == election.candidate && $0.term == election.term && !$0.reject }
      let own: [Entry] = cluster.node(election.candidate)?.raft.map { Array($0.replica.slots.entries) } ?? []
      let indexes: Set<LogIndex> = Set(election.answers.flatMap { $0.indexes } + (grants.flatMap { $0.entries } + own).map { $0.index })
      return indexes.sorted().prefix(Self.indexCount).map { index in
        var reports: [Report] = election.grants.map { voter in
          let entries: [Entry] = voter == election.candidate ? own : election.source(of: voter, at: index)?.entries ?? []
          return (voter, entries.first { $0.index == index }?.content, voter == election.candidate ? .own : .counted)
        }
        for grant in grants where !election.grants.contains(grant.from) {
          guard let entry = grant.entries.first(where: { $0.index == index }) else { continue }
          reports.append((grant.from, entry.content, .inFlight))
        }
        return tally(reports, at: index, in: election, entries: own + grants.flatMap { $0.entries })
      }.filter { !$0.options.isEmpty }
    }
  }

  /// The outcome of the latest successful election. `event` is the event in which the leader won, `isCommitted` is whether the values it
  /// recovered are committed yet, and `tallies` shows how it chose those values.
  var decided: (event: Int, isCommitted: Bool, tallies: [VoteTally]) {
    guard let election = cluster.elections.elections.last(where: { $0.isWon }), case .won(let event) = election.outcome else {
      return (0, true, [])
    }
    let tallies: [VoteTally] = election.recoveries.prefix(Self.indexCount).map { recovery in
      let reports: [Report] = recovery.reports.map {
        ($0.voter, $0.content == .none && $0.term == 0 ? nil : $0.content, $0.voter == election.candidate ? .own : .counted)
      }
      let late = lateReports(at: recovery.index, in: election)
      var tally: VoteTally = tally(reports + late, at: recovery.index, in: election, chosen: recovery.content)
      tally.thresholds = [
        VoteTally.Threshold(
          reports.count { $0.content == recovery.content }, of: QuorumSize.reports(grants: reports.count), "equal report",
          to: "force the choice", isReached: recovery.isByMajority)
      ]
      tally.outcome = .reached("kept")
      tally.decidedIn = event
      tally.reportQuorum = tally.thresholds[0].needed
      return tally
    }
    return (event, cluster.commits.lastIndex >= election.endIndex ?? 0, tallies)
  }

  /// The values that were reported after the election was won, and so had no say.
  private func lateReports(at index: LogIndex, in election: Election) -> [Report] {
    var reports: [Report] = []
    for answer in election.answers where answer.isLate && answer.isGrant && !election.grants.contains(answer.voter) {
      if let entry = answer.entries.first(where: { $0.index == index }) { reports.append((answer.voter, entry.content, .late)) }
    }
    return reports
  }

  /// Builds the tally of the values that voters reported at one index.
  ///
  /// - Parameter entries: Extra entries in which to look up values by content ID, in addition to those in the voters' replies.
  private func tally(_ reports: [Report], at index: LogIndex, in election: Election, entries: [Entry] = [], chosen: ContentID? = nil)
    -> VoteTally
  {
    var tally = VoteTally(title: "report \(index)", purpose: .election)
    tally.indexes = index...index
    tally.counter = election.candidate
    // In a joint configuration, the number of votes that win is not known in advance.
    if let count = election.count, count.outgoing == nil { tally.reportQuorum = QuorumSize.reports(grants: count.incoming.needed) }
    let voters: [NodeID] = election.count?.halves.flatMap { $0.voters } ?? reports.map { $0.voter }
    let known: [Entry] = entries + election.answers.flatMap { $0.entries }
    var contents: [ContentID?] = []
    for report in reports where !contents.contains(report.content) { contents.append(report.content) }
    tally.options = (contents.filter { $0 != nil } + contents.filter { $0 == nil }).map { content in
      let marks: [(NodeID, VoteTally.Mark)] =
        reports.filter { $0.content == content }.map { ($0.voter, $0.mark) } + voters.map { ($0, .missing) }
      let label: String? = content.map { content in
        let value: EntryValue? =
          known.first { $0.index == index && $0.content == content }.map { EntryValue($0) } ?? cluster.values.value(of: content)
        return value.map { values.label($0.displayText) } ?? "a value"
      }
      var option = VoteTally.Option(label: label ?? "empty", marks: Dictionary(keepingFirst: marks))
      option.isAbsence = content == nil
      option.colourNumber = content.map(values.colours.number) ?? 0
      option.hasLost = chosen != nil && content != chosen
      return option
    }
    tally.note = "what \(nodeName(election.candidate))'s voters had at index \(index)"
    return tally
  }
}
