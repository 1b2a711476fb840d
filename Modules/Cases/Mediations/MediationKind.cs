namespace Modules.Cases;

/// <summary>
/// 调解 as a kind of case. The desk decides nothing, so there is no answer: it ends by agreement, by a side's word, or
/// with its time.
/// </summary>
internal sealed class MediationKind : IFeature, ICaseKind
{
    public const string First = "first";
    public const string Second = "second";
    internal static readonly string[] Sides = [First, Second];

    public CaseKind Kind => CaseKind.Mediation;

    public CaseTerms Terms { get; } =
        new(Rights.CommitteeRoles)
        {
            Without =
            [
                CaseStep.Ask,
                CaseStep.Answer,
                CaseStep.Withdraw,
                CaseStep.Solved,
                CaseStep.Unsolved,
                CaseStep.Raise,
            ],
            Lapses = true,
            BarsLater = true,
            Confides = true,
        };

    public Task<Changes> After(CaseStep taken, CaseFile file) => Task.FromResult(Finish(file) ?? new Changes());

    /// <summary>After every step: a side that acts takes part, and no new text gives away a worker's name.</summary>
    internal static Refusal? Finish(CaseFile file)
    {
        if (file.Me is { IsAwaited: true } me && file.Row.IsRunning)
        {
            file.Settle(me.Side, "joined");
        }

        return file
            .Entries.Skip(file.Stored.Entries.Length)
            .Any(it =>
                CaseFile.IsFor(file.Party(Second)!, it) && it.Side != Second && Names(file, $"{it.Word} {it.Text}")
            )
            ? MediationRefusals.Names
            : null;
    }

    /// <summary>
    /// Whether a text names a worker who has not consented. The employer's own texts are never asked, or a refusal
    /// would confirm a guess.
    /// </summary>
    internal static bool Names(CaseFile file, string text) =>
        file.Me?.Side != Second && file.Party(First) is { IsUnnamed: true } worker && Folded.Names(text, worker.Name);
}
