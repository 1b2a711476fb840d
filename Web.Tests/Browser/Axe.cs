namespace Web.Tests.Browser;

/// <summary>axe-core, from the client's own packages, run inside the page.</summary>
internal static class Axe
{
    public const string Run = """
        async contrast => {
          // Only serious and critical findings count, so rules that cannot produce one need not run.
          const rules = Object.fromEntries(axe._audit.rules.filter(it => /minor|moderate/.test(it.impact)).map(it => [it.id, { enabled: false }]));
          rules['color-contrast'] = { enabled: contrast };
          const found = await axe.run(document, { rules, reporter: 'no-passes', resultTypes: ['violations'] });
          return found.violations
            .filter(v => v.impact === 'serious' || v.impact === 'critical')
            .map(v => `${v.id}: ${v.nodes.map(n => n.target.join(' ')).join(', ')}`);
        }
        """;

    private static string? _script;

    /// <summary>
    /// The script as an expression; evaluated through the debugger, which the content policy does not stop.
    /// </summary>
    public static async Task<string> ScriptAsync() =>
        _script ??= await File.ReadAllTextAsync(
            Path.Combine(DemoHub.Screenshots, "..", "..", "Web", "ClientApp", "node_modules", "axe-core", "axe.min.js")
        );
}
