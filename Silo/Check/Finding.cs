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
internal sealed record Finding(Verdict Verdict, string Subject, string State, string? Advice = null)
{
    private const int SubjectWidth = 12;

    public static Finding Ok(string subject, string state) => new(Verdict.Ok, subject, state);

    public static Finding Warn(string subject, string state, string advice) =>
        new(Verdict.Warn, subject, state, advice);

    public static Finding Fail(string subject, string state, string advice) =>
        new(Verdict.Fail, subject, state, advice);

    /// <summary>Writes each finding as it comes, and answers the exit code.</summary>
    public static async Task<int> ReportAsync(IAsyncEnumerable<Finding> findings, TextWriter output)
    {
        var (failed, warned) = (0, 0);
        await foreach (var (verdict, subject, state, advice) in findings)
        {
            (failed, warned) = (failed + (verdict == Verdict.Fail ? 1 : 0), warned + (verdict == Verdict.Warn ? 1 : 0));
            await output.WriteLineAsync(
                $"{(verdict == Verdict.Fail ? "FAIL" : verdict.ToString().ToLowerInvariant()), -5} {subject, -SubjectWidth} {state}"
            );
            if (advice is not null)
            {
                await output.WriteLineAsync($"{"", -5} {"", -SubjectWidth} → {advice}");
            }
        }

        await output.WriteLineAsync($"{failed} failed, {warned} to look at");
        return failed > 0 ? ExitCode.CheckFailed : ExitCode.Done;
    }
}
