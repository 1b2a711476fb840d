using Platform.Core;
using Silo.Commands;

namespace Silo.Check;

internal enum Verdict
{
    Ok,

    /// <summary>The hub runs, but somebody should look.</summary>
    Warn,

    /// <summary>Something will not work.</summary>
    Fail,
}

/// <summary>One line of a check: what was looked at, how it is, and what to do about it.</summary>
internal sealed record Finding(Verdict Verdict, Bilingual Subject, Bilingual State, Bilingual? Advice = null)
{
    public static Finding Ok(Bilingual subject, Bilingual state) => new(Verdict.Ok, subject, state);

    public static Finding Warn(Bilingual subject, Bilingual state, Bilingual advice) =>
        new(Verdict.Warn, subject, state, advice);

    public static Finding Fail(Bilingual subject, Bilingual state, Bilingual advice) =>
        new(Verdict.Fail, subject, state, advice);

    /// <summary>Writes each finding as it comes, and answers the exit code. Scripts read the English form.</summary>
    public static async Task<int> ReportAsync(
        IAsyncEnumerable<Finding> findings,
        TextWriter output,
        bool chinese = false
    )
    {
        var (failed, warned) = (0, 0);
        await foreach (var (verdict, subject, state, advice) in findings)
        {
            (failed, warned) = (failed + (verdict == Verdict.Fail ? 1 : 0), warned + (verdict == Verdict.Warn ? 1 : 0));
            await output.WriteLineAsync(Line(Say(NameOf(verdict)), Say(subject), Say(state)));
            if (advice is not null)
            {
                await output.WriteLineAsync(Line("", "", $"→ {Say(advice)}"));
            }
        }

        await output.WriteLineAsync(
            Say(new($"{failed} 项失败，{warned} 项需要注意", $"{failed} failed, {warned} to look at"))
        );
        return failed > 0 ? ExitCode.CheckFailed : ExitCode.Done;

        string Say(Bilingual text) => chinese ? text.Zh : text.En;
    }

    private static Bilingual NameOf(Verdict verdict) =>
        verdict switch
        {
            Verdict.Ok => new("正常", "ok"),
            Verdict.Warn => new("注意", "warn"),
            _ => new("失败", "FAIL"),
        };

    private static string Line(string verdict, string subject, string text) =>
        $"{Pad(verdict, columns: 5)} {Pad(subject, columns: 12)} {text}";

    // A Chinese character takes two columns of a terminal.
    private static string Pad(string text, int columns) =>
        text.PadRight(Math.Max(0, columns - text.Count(static it => !char.IsAscii(it))));
}
