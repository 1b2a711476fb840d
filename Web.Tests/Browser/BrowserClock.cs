using Microsoft.Playwright;

namespace Web.Tests.Browser;

/// <summary>
/// Makes a page's <c>Date</c> go by its hub's clock. Playwright's own clock would also replace timers, frames and
/// <c>performance.now</c>.
/// </summary>
internal static class BrowserClock
{
    /// <summary>For pages that load from now on. Call it again after moving the clock.</summary>
    public static Task SetAsync(IBrowserContext context, TimeProvider clock) =>
        context.AddInitScriptAsync(Script(clock));

    public static string Script(TimeProvider clock) =>
        FormattableString.Invariant(
            $$"""
            {
              const MachineDate = Date.prototype.constructor
              const now = () => MachineDate.now() + {{(long)
                (clock.GetUtcNow() - TimeProvider.System.GetUtcNow()).TotalMilliseconds}}
              window.Date = new Proxy(MachineDate, {
                construct: (date, parts, kind) => Reflect.construct(date, parts.length ? parts : [now()], kind),
                get: (date, name) => (name === 'now' ? now : date[name]),
              })
            }
            """
        );
}
