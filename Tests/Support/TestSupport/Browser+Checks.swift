import Foundation

extension Browser {
    /// What a script has seen in a page.
    package struct Inspection {
        /// What it found wrong.
        package let findings: [String]
        /// Errors and warnings of the console.
        package let console: [String]
        package let title: String
    }

    /// A page that shows another in a frame of the size of a screen: Chromium makes no window narrower than 500 pixels.
    package static func frame(_ address: String, appearance: Appearance) -> String {
        """
        <!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,"><script>
        onmessage = ({ data }) => { document.title = data.title; document.documentElement.dataset.findings = data.findings; };
        </script><iframe src="\(address)" width="\(appearance.size.width)" height="\(appearance.size.height)"></iframe>
        """
    }

    /// Loads a ``frame(_:_:)`` whose page runs a ``script(_:after:)``.
    package static func inspect(_ address: String, appearance: Appearance) async throws -> Inspection {
        let loaded = try await load(address, appearance: appearance)
        guard let found = loaded.page.firstMatch(of: /data-findings="([^"]*)"/)?.1,
            let title = loaded.page.firstMatch(of: /<title>([^<]*)<\/title>/)?.1
        else { throw TestError("the page's script did not run: \(loaded.page.suffix(500)) \(loaded.console)") }
        return Inspection(
            findings: found.split(separator: "|").map(String.init),
            console: loaded.console,
            title: String(title)
        )
    }

    /// A script that makes the checks that hold for every page, and then these.
    ///
    /// - Parameters:
    ///   - checks: JavaScript that calls `check(holds, words)`; it has `all(selector)`, and `red`, the elements in that colour.
    ///   - milliseconds: of the page's own time.
    package static func script(_ checks: String, after milliseconds: Int = 0) -> String {
        #"""
        setTimeout(() => {
          const wrong = [];
          const check = (holds, words) => { if (!holds) wrong.push(words.replace(/[|"<>&]/g, '.').slice(0, 160)); };
          const all = selector => Array.from(document.querySelectorAll(selector));
          const numbers = color => (color.match(/[\d.]+/g) || []).map(Number);
          check([390, 1200].includes(innerWidth), 'the window has ' + innerWidth + ' pixels');
          check(document.documentElement.scrollWidth <= innerWidth + 1,
            'the page is wider than the window: ' + document.documentElement.scrollWidth + ' of ' + innerWidth);
          for (const selector of ['.verdict', '#headline', '.problem .message, .nothing']) {
            const box = document.querySelector(selector)?.getBoundingClientRect();
            check(box?.height > 0 && box.bottom <= innerHeight, selector + ' is not on the first screen: ' + box?.bottom);
          }
          const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
          while (texts.nextNode()) {
            const text = texts.currentNode;
            if (text.parentElement.closest('script,style,svg,noscript') || text.data.length > 2000) continue;
            for (const word of text.data.matchAll(/\b[\w.-]{1,24}:\d[\d:]*|\d+ (?:s|min)\b/g)) {
              const range = new Range();
              range.setStart(text, word.index);
              range.setEnd(text, word.index + word[0].length);
              check(new Set([...range.getClientRects()].map(box => box.top)).size < 2, word[0] + ' is broken in two');
            }
          }
          const isRed = color => {
            const [r, g, b] = numbers(color);
            return color.startsWith('rgb') && r - Math.max(g, b) > 50 && g - b < 40;
          };
          const red = all('body *').filter(element => {
            const style = getComputedStyle(element);
            return [style.color, style.backgroundColor, style.borderLeftColor, style.fill, style.stroke].some(isRed);
          });
          const trouble = '.critical, .error, .errors, .unreachable, .failed, .unserved, td.fail, .bar-critical, .bar-error';
          for (const element of red) check(element.closest(trouble), 'red without trouble: ' + element.outerHTML);
          try {
            \#(checks)
          } catch (error) { check(false, String(error)); }
          parent.postMessage({ title: document.title, findings: [...new Set(wrong)].slice(0, 20).join('|') }, '*');
        }, \#(milliseconds));
        """#
    }
}
