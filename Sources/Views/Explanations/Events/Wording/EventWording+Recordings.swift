import Raft
import Runs
import Simulation
import TextFormats

extension EventWording {
  func line(for fact: RecordedFact, of node: NodeID) -> Line {
    switch fact {
    case .begins(let applied): line(node, "starts its recording, with entries applied up to index \(applied)", .heal)
    case .beginsAgain(let applied):
      line(node, "resumes its recording, with entries applied up to index \(applied). What it did in between is unknown", .heal)
    case .continues: line(node, "continues its recording in another file")
    case .ends(RecordedStep.crashReason): line(node, "crashes", .fault)
    case .ends(let reason): line(node, "is in an unknown state from here on", .fault).ending(with: "\(reason)")
    case .founded(let members): line(node, "starts a new cluster with \(nodeNames(members))", .membership)
    case .proposed(let values):
      if let purpose = values.first?.serversPurpose {
        line(node, "proposes \(purpose)").about(.proposal)
      } else {
        line(node, "is asked to propose \(list(values.map { $0.phrase }))").about(.proposal)
      }
    case .proposedChange(let value): line(node, "is asked to propose \(value.phrase)", .membership)
    case .appliedChange(let value): line(node, "applies \(value.phrase)", .membership)
    case .readAsked: line(node, "receives a read request", .read)
    case .arrived(let sent):
      line(
        node,
        "receives \(name(of: sent.kind)) from \(nodeName(sent.from)) (no send was recorded in the last 2 s): \(explainer.text(of: sent))")
    case .ticked(let count): line(node, "advances its clock by \(counted(count, "tick"))")
    case .unreachable(let other): line(node, "learns that a message to \(nodeName(other)) was lost", .fault)
    case .fastProposalsSwitched(let isOn): line(node, isOn ? "may use the fast track again" : "proposes on the classic track from now on")
    case .directCommitsSwitched(let isOn): line(node, isOn ? "asks for direct commits again" : "stops asking for direct commits")
    case .snapshotRead(let index): line(node, "reads its snapshot at index \(index) in order to send it")
    case .faultApplied(let command): line(nil, "the real nodes execute the command").ending(with: "\(command)")
    case .worked: line(node, "completes its pending writes, sends messages and applies entries")
    case .lost(let count, _): line(node, "is assumed to have missed \(counted(count, "message")) that did not arrive within 2 s", .fault)
    }
  }
}
