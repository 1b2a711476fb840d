namespace Modules.Services;

/// <summary>An agency or a unit that takes turns.</summary>
/// <param name="Since">When it joined the rota.</param>
/// <param name="Listed">Since when it could take turns outside the rota.</param>
internal sealed record RotaMember(string Id, DateTimeOffset Since, DateTimeOffset? Listed = null);

/// <summary>A turn that was taken or is planned. One that was declined or cancelled is none.</summary>
/// <param name="Entered">When it was entered, if that was by hand.</param>
internal sealed record RotaTurn(string Member, DateTimeOffset At, DateTimeOffset? Entered = null);

/// <summary>
/// Whose turn it is: the fewest turns in the past 12 months, then the longest ago, then the order of the directory.
/// </summary>
internal static class Rota
{
    public const int Months = 12;

    /// <summary>
    /// The members as they stand in line for a turn at that moment. Turns that are planned for later count too.
    /// </summary>
    /// <param name="members">In the order of the directory.</param>
    public static string[] Line(IReadOnlyList<RotaMember> members, IEnumerable<RotaTurn> turns, DateTimeOffset at)
    {
        var own = turns.ToLookup(static it => it.Member);
        var counted = new Dictionary<RotaMember, RotaTurn[]>();
        foreach (var newcomers in members.GroupBy(static it => (it.Since, it.Listed)).OrderBy(static it => it.Key))
        {
            // A newcomer starts with the turns of whoever had the fewest, so that its start ages out like theirs.
            var start = counted
                .Select(elder => Array.FindAll(elder.Value, turn => Precedes(turn, elder.Key, newcomers.First())))
                .MinBy(static days => days.Length)
                ?? [];
            foreach (var member in newcomers)
            {
                counted[member] = [.. start, .. own[member.Id]];
            }
        }

        return
        [
            .. members
                .OrderBy(it => counted[it].Count(turn => turn.At > at.AddMonths(-Months)))
                .ThenBy(it => own[it.Id].Select(static turn => turn.At).DefaultIfEmpty(DateTimeOffset.MinValue).Max())
                .Select(static it => it.Id),
        ];
    }

    /// <summary>
    /// A day that was entered before the newcomer came is history to it, even if the day itself is still ahead.
    /// </summary>
    private static bool Precedes(RotaTurn turn, RotaMember elder, RotaMember newcomer) =>
        turn.At > newcomer.Since.AddMonths(-Months)
        && (turn.Entered <= newcomer.Listed || (elder.Since < newcomer.Since && turn.At < newcomer.Since));
}
