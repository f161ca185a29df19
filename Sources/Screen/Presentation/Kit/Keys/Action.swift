/// An action that a key can be bound to. Each one is listed in ``ScreenKey/all`` or in the bindings of the component that handles it.
enum Action: String, Hashable, Sendable {
  case forward, back, nextMilestone, previousMilestone, start, end, undo, redo
  case nextWave, previousWave
  case playPause, slower, faster
  case rowDown, rowUp, nextPane, previousPane, olderIndexes, newerIndexes
  case propose, contend, read, campaign, campaignWith, killLeader, crash, restart, tick, stepNode, fastSwitch, race, members
  case links, heal, partition
  case deliver, drop, duplicate, hold, reorder, delay
  case enlarge, events, changeLook, zoomIn, zoomOut, cause
  case search, searchNext, searchPrevious, mark, jump, branches, actions
  case inspect, follow, why, whyNot, recovery, legend, glossary, names, clientHistory
  case gallery, caption, present, autoplay, theme, share, export, command, help, leave, quit
  // Actions in overlays.
  case choose, close, pageDown, pageUp, columnLeft, columnRight, compareBranch
  case skipAction, shrinkRun, reapplyActions, breakOnRun, removeCopy
  case cutBothWays, cutOneWay, isolate, deliverLink, releaseLink
  case loseMore, nextNetwork, eagerAppend, directCommits, sweep, recommended
  case nextPage, previousPage, replay, moreActions, hint, startAgain, solution, handIn
  case stay, confirm
}

extension Action {
  /// The pane that the action shows, explains or acts on, if it is about one.
  var pane: Pane? {
    switch self {
    case .enlarge, .changeLook, .zoomIn, .zoomOut, .deliver, .cause: .messages
    case .events, .why, .whyNot, .branches, .clientHistory: .events
    case .legend: .logs
    default: nil
    }
  }

  /// Whether a number before the key names nodes, as in `4x`, instead of being a count.
  var takesNodes: Bool {
    [.propose, .contend, .read, .campaign, .campaignWith, .crash, .restart, .members, .inspect, .events, .whyNot].contains(self)
  }

  /// Whether a number before the key says how far to move through the run, as in `7l` and `40g`.
  var takesCount: Bool {
    [.forward, .back, .nextWave, .previousWave, .nextMilestone, .previousMilestone, .start, .end, .tick, .stepNode].contains(self)
  }

  var takesNumber: Bool { takesNodes || takesCount }

  /// The action's name in the configuration file, such as `next-milestone`.
  var name: String {
    var bytes: [UInt8] = []
    for byte in rawValue.utf8 {
      let isCapital: Bool = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
      if isCapital { bytes.append(UInt8(ascii: "-")) }
      bytes.append(isCapital ? byte - UInt8(ascii: "A") + UInt8(ascii: "a") : byte)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
