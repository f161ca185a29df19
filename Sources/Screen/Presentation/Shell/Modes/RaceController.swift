import Explanations
import Races
import Raft
import Runs
import TerminalUI

final class RaceController: ModeController {
  func traits(of screen: ClusterScreen) -> ModeTraits { ModeTraits(hasPlayButtons: screen.usesPlayStage, showsRun: false) }

  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer? {
    guard let race = screen.race else { return nil }
    return screen.show(RaceFrame(race, input, prefersStage: screen.usesPlayStage), input)
  }

  /// A race leaves no key to the global table, which would act on the user's run.
  func handle(_ key: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? {
    Self.handle(key, as: screen.keyMap.action(for: key, among: screen.race?.keyHints ?? []), on: &screen)
  }

  static func handle(_ key: KeyEvent, as action: Action?, on screen: inout ClusterScreen) -> [ScreenAction] {
    screen.session.notice = nil
    guard let press = screen.takePress(of: key, as: action) else { return [] }
    if action == .help { return [ActionList(screen).help()] }
    return screen.race?.handle(press, in: &screen.session) ?? []
  }

  func numberScope(of screen: ClusterScreen) -> TypedNumber.Scope {
    TypedNumber.Scope(nodes: screen.race?.race.fast.nodeIDs ?? [], hasReads: false, repeatsAtNodes: false)
  }

  func click(_ hit: HitArea, on screen: inout ClusterScreen) -> [ScreenAction] { screen.race?.click(hit.target) ?? [] }

  func turnWheel(_ action: Action, over pane: Pane?, on screen: inout ClusterScreen) {
    if screen.race?.sweeps == nil { screen.dispatch(.inRace(action)) }
  }

  func press(_ button: PlayAction, on screen: inout ClusterScreen) {
    if let action = RaceMode.buttonActions[button] { screen.perform([.interrupt, .inRace(action)]) }
  }
}
