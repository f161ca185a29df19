import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import TerminalUI

/// A button that stands in for a key on a touch screen.
package struct Control: Hashable, Sendable {
  package let label: String
  /// Whether it is the button that moves the user on.
  package let isPrimary: Bool
  fileprivate let key: KeyEvent
  fileprivate let action: Action?

  /// The name of the button's key.
  package var name: String { KeyName.text(key) }

  fileprivate init(_ label: String, _ key: KeyEvent, action: Action? = nil, isPrimary: Bool = false) {
    // A hint may go on to explain itself after a semicolon.
    let short: Substring = label.prefix { $0 != ";" }
    self.label = short.count == 1 ? String(short) : short.prefix(1).uppercased() + short.dropFirst()
    (self.key, self.action) = (key, action)
    self.isPrimary = isPrimary
  }
}

// The buttons come from the key hints, so that a new dialog or lesson key gets its button without further work.
extension ClusterScreen {
  /// How many buttons fit beside the screen on a phone.
  private static let controlCountWanted: Int = 10

  /// The buttons for what the screen is showing now.
  package var controls: [Control] {
    if let top = stack.last { return arranged(controls(for: top.keyHints), first: .escape) }
    if let letter = input.pendingLetter { return controls(for: letter.keyHints) }
    if let footer = source.traits.footer { return controls(for: footer.filter { !$0.actions.contains(.leave) }) }
    guard let page = lesson.pane else { return clusterControls }
    let keyHints: [KeyHintSpec] = page.keyHints
    if exercise != nil { return controls(for: keyHints) }
    // If the lesson leaves stepping to the main screen, the user is driving the cluster.
    guard keyHints.contains(where: { $0.actions == [.forward] }) else { return controls(for: keyHints) + clusterControls }
    let own: [Control] = controls(for: [KeyHintSpec(.previousMilestone, label: "back")] + keyHints.filter { $0.actions != [.back] })
    let others: [Control] = [
      control(.why, "why"), control(.propose, "propose"), leaderControl, control(.partition, "partition"), control(.playPause, "play"),
    ]
    return arranged(own, first: own.first?.key) + others.prefix(max(Self.controlCountWanted - own.count, 0))
  }

  /// Presses the key of the button with this name, if the button is still there.
  package mutating func press(controlNamed name: String) {
    guard let control: Control = controls.first(where: { $0.name == name }) else { return }
    if stack.isEmpty && lesson.pane != nil { focus.pane = .lesson }
    handle(control.key)
  }

  /// Keeps the common buttons in the same places: the way back, the way on, and then up and down.
  private func arranged(_ controls: [Control], first: KeyEvent?) -> [Control] {
    func rank(_ control: Control) -> Int {
      control.key == first ? 0 : control.isPrimary ? 1 : control.action == .rowUp ? 2 : control.action == .rowDown ? 3 : 4
    }
    return (0...4).flatMap { place in controls.filter { rank($0) == place } }
  }

  private var clusterControls: [Control] {
    let isPlaying: Bool = playback.play.isPlaying || playback.autoplay.isRunning
    return [
      control(.back, "back"), control(.forward, "step", isPrimary: lesson.pane == nil), control(.playPause, isPlaying ? "pause" : "play"),
      control(.why, "why"), control(.propose, "propose"), control(.restart, "restart"), leaderControl,
      control(.crash, "crash S\(focus.node)"), control(.partition, "partition"), control(.heal, "heal"),
    ]
  }

  private var leaderControl: Control { run.leaderID == nil ? control(.campaign, "elect") : control(.killLeader, "crash leader") }

  private func control(_ action: Action, _ label: String, isPrimary: Bool = false) -> Control {
    Control(label, keyMap.keys(of: action).first ?? .escape, isPrimary: isPrimary)
  }

  private func controls(for keyHints: [KeyHintSpec]) -> [Control] {
    keyHints.filter { $0.place != .help && $0.actions != [.help] }.flatMap { (spec: KeyHintSpec) -> [Control] in
      if !spec.fixedKeys.isEmpty { return controls(forFixed: spec) }
      return spec.actions.compactMap { action in
        let keys: [KeyEvent] = keyMap.keys(of: action).filter { keyMap.action(for: $0, among: keyHints) == action }
        let label: String = spec.actions.count == 1 ? spec.label : Self.directions[action] ?? action.name
        return keys.first.map {
          Control(label, $0, action: action, isPrimary: $0 == .enter || action == .confirm || (action == .forward && isReadOnly))
        }
      }
    }
  }

  /// The labels of actions that share a hint.
  private static let directions: [Action: String] = [
    .rowDown: "down", .rowUp: "up", .columnLeft: "left", .columnRight: "right", .forward: "step", .nextMilestone: "next milestone",
    .previousMilestone: "previous milestone",
  ]

  private func controls(forFixed spec: KeyHintSpec) -> [Control] {
    let ends: [UInt8] = Array(spec.fixedKeys.utf8)
    guard ends.count == 3, ends[1] == UInt8(ascii: "-") else {
      let names: [String] = spec.fixedKeys.split(separator: " ").map { String($0) }
      return names.compactMap { name in
        KeyName.key(name).map {
          let action: Action? = $0 == .up ? .rowUp : $0 == .down ? .rowDown : nil
          let label: String = names.count == 1 ? spec.label : action.flatMap { Self.directions[$0] } ?? name
          return Control(label, $0, action: action, isPrimary: $0 == .enter)
        }
      }
    }
    // A range of digits names nodes or items, and a range of letters names answers. Any other letter needs the keyboard.
    let count: Int = ends[0] == UInt8(ascii: "1") ? source.nodeIDs.count : ends[2] == UInt8(ascii: "z") ? 0 : .max
    return stride(from: ends[0], through: ends[2], by: 1).prefix(count).map { byte in
      Control(String(Unicode.Scalar(byte)), .character(Character(Unicode.Scalar(byte))))
    }
  }
}
