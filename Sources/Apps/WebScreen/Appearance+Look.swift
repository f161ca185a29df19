import Exports
import Presentation
import TerminalUI

extension Appearance {
  /// A style with its final colours, after reversing and dimming.
  struct Look {
    let color: RGB
    let background: RGB
    let attributes: Attributes
  }

  /// A role's own colour, whether or not the theme shows it reversed.
  func ink(of role: StyleRole) -> RGB {
    let look = look(of: Style(role))
    return look.attributes.contains(.reverse) ? look.background : look.color
  }

  func look(of style: Style) -> Look {
    let resolved: ResolvedStyle = theme.resolve(style, at: .trueColor)
    var color: RGB = resolved.foreground.rgb ?? ground.foreground
    var background: RGB = resolved.background.rgb ?? ground.background
    if resolved.attributes.contains(.reverse) { swap(&color, &background) }
    if resolved.attributes.contains(.dim) { color = color.dimmed(towards: background) }
    return Look(color: color, background: background, attributes: resolved.attributes)
  }
}

extension ResolvedColor {
  fileprivate var rgb: RGB? { if case .rgb(let color) = self { color } else { nil } }
}

extension RGB {
  /// This colour at 60% opacity on `background`, as in exported pictures.
  fileprivate func dimmed(towards background: RGB) -> RGB {
    func mix(_ own: UInt8, _ other: UInt8) -> UInt8 { UInt8((Int(own) * 3 + Int(other) * 2) / 5) }
    return RGB(red: mix(red, background.red), green: mix(green, background.green), blue: mix(blue, background.blue))
  }
}
