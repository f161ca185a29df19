import Raft

extension Stall {
  /// A long list of elections is cut to this many at its start, and as many at its end.
  private static let campaignsShownPerEnd: Int = 12

  /// The last commit, each election since, and each node's last answer to the leader.
  var summary: [String] { commitSummary + campaignSummaries + nodeSummaries }

  private var commitSummary: [String] {
    guard let commit = lastCommit else { return replay.reported.contains(.commit) ? ["Nothing was committed."] : [] }
    let age = milliseconds(since: commit.position).map { ", \($0) ms before the end" } ?? ""
    return ["The last commit was index \(commit.index), by \(replay.name(commit.node)) (\(replay.place(commit.position)))\(age)."]
  }

  private var campaignSummaries: [String] {
    if campaigns.isEmpty && replay.reported.contains(.role) {
      return [lastCommit == nil ? "No node started an election." : "No node started an election after that."]
    }
    let omitted = campaigns.count - 2 * Self.campaignsShownPerEnd
    guard omitted > 0 else { return campaigns.map { $0.summary(replay) } }
    let first = campaigns.prefix(Self.campaignsShownPerEnd).map { $0.summary(replay) }
    let last = campaigns.suffix(Self.campaignsShownPerEnd).map { $0.summary(replay) }
    return first + ["\(omitted) more elections follow, and then:"] + last
  }

  private var nodeSummaries: [String] {
    guard let leader else { return ["At the end there is no leader."] + replay.allNodes.map(describe) }
    let followers = replay.allNodes.filter { $0 != leader }
    return [describe(leader)] + followers.map { "\(describe($0)) \(describeLastAnswer(of: $0, to: leader))" }
  }

  private func describe(_ node: Node) -> String {
    let state = state(of: node)
    if state.isDown { return "\(replay.subject(node)) is down." }
    var text = "running"
    if let role = state.role { text = role == .leader ? "the leader" : "a \(role.name)" }
    if let term = state.term { text += " in term \(term)" }
    var facts: [String] = []
    if let end = replay.end(of: state.log) { facts.append("its log \(end.text)") }
    if let commit = state.commit { facts.append("commit \(commit)") }
    if let applied = state.applied { facts.append("applied \(applied)") }
    if !facts.isEmpty { text += " (\(facts.joined(separator: ", ")))" }
    return "\(replay.subject(node)) is \(text)."
  }

  private func describeLastAnswer(of node: Node, to leader: Node) -> String {
    guard replay.reported.contains(.send) else { return "The trace has no messages." }
    let elected = elections[state(of: leader).term]?.position ?? 0
    var text = "It has not answered this leader."
    var unreceived = 0
    for message in replay.messages.messages.reversed() where message.position < replay.end {
      if message.position < elected { break }
      if message.from == node && message.to == leader && message.isReplyToLeader {
        text = describe(answer: message)
        break
      }
      let isLeadersRequest = message.from == leader && message.to == node && message.isFromLeader
      if isLeadersRequest && message.receivedAt == nil { unreceived += 1 }
    }
    guard unreceived > 1, replay.reported.contains(.receive) else { return text }
    return text + " It did not receive the leader's last \(unreceived) messages."
  }

  private func describe(answer: TraceMessage) -> String {
    var verb = "acknowledged"
    if let success = answer.details.success { verb = success ? "accepted" : "rejected" }
    let request = replay.messages.request(of: answer)
    var object = "an append"
    if request?.kind == .snapshot {
      object = "a snapshot"
    } else if let index = request?.details.prevIndex {
      object += " after index \(index)"
    }
    return "Its last answer \(verb) \(object) (\(replay.place(answer.position)))."
  }
}
