import Explanations
import Raft
import Runs
import TerminalUI

// A number before a key. A view or a question uses a digit at once, and only the next key shows that it began a number.
extension ClusterScreen {
  var numberScope: TypedNumber.Scope {
    guard stack.isEmpty else { return TypedNumber.Scope(nodes: []) }
    return modeKeys.numberScope ?? TypedNumber.Scope(nodes: session.run?.nodeIDs ?? [])
  }

  /// Whether the key makes a numbered action, such as `3i` or `40g`. That means the same whatever has the focus.
  func completesNumber(_ key: KeyEvent) -> Bool {
    input.number.value != nil && keyMap.action(for: key, in: .cluster)?.takesNumber == true
  }

  mutating func handleDigit(_ key: KeyEvent) -> [ScreenAction]? {
    let isPlainNumber = input.number.value != nil && input.number.use == nil
    guard input.number.append(key) else { return nil }
    if !isPlainNumber, let actions = use(digit: key) { return actions }
    if input.number.isAnswer { return [] }
    returnToNumberStart()
    return input.number.explanation(in: numberScope, keyMap)
  }

  private mutating func use(digit: KeyEvent) -> [ScreenAction]? {
    let start = input.number.start ?? NumberStart(session, panes)
    let context = context()
    if isViewFocused, let actions = panes.views.handle(digit, count: nil, context) {
      input.number.use = .view(start)
      return actions
    }
    guard traits.ownKeys != nil, let actions = answerOfModeOrPane(to: digit) else { return nil }
    input.number.use = .answer
    return actions
  }

  /// Takes back a view's use of the digits if the key needs them as a number, and otherwise forgets them.
  mutating func resolveUsedDigits(before key: KeyEvent) {
    guard input.number.use != nil, KeyPress(key: key).digit == nil else { return }
    let isOfferedByView = isViewFocused && (key == .enter || key == .escape)
    if input.number.isAnswer {
      if keyMap.action(for: key, in: .cluster)?.takesNodes != true { input.number.value = nil }
    } else if isOfferedByView {
      input.number.value = nil
    } else if completesNumber(key) || key == .backspace {
      returnToNumberStart()
    } else if key != .escape {
      input.number.value = nil
    }
  }

  private mutating func returnToNumberStart() {
    guard let start = input.number.start else { return }
    input.number.use = nil
    let actions = start.restore(&session, &panes)
    perform(actions)
  }

  mutating func correctNumber(with key: KeyEvent) -> [ScreenAction]? {
    clearNumberNotice()
    return input.number.correct(with: key, in: numberScope, keyMap)
  }

  /// Joins a key to the number before it. If the number does not suit the key, says so and returns nil.
  mutating func takePress(of key: KeyEvent, as action: Action?) -> KeyPress? {
    do { return try input.number.take(for: key, as: action, in: numberScope) } catch { dispatch(.problem(error.description)) }
    return nil
  }

  private mutating func clearNumberNotice() {
    if input.number.value != nil && !numberScope.nodes.isEmpty { session.notice = nil }
  }

  mutating func cancelNumber() {
    clearNumberNotice()
    input.number.value = nil
  }
}
